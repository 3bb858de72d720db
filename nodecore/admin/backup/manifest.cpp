// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/manifest.h"

#include "nodecore/base/json_document.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/strict_prefixes_json.h"
#include "nodecore/protocol/words/range_words.h"
#include "nodecore/protocol/words/redis_words.h"
#include "nodecore/protocol/words/strict_words.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Earlier releases read only the first format. They would restore the state of a counter as its value.
constexpr int plainManifestFormat = 1;
constexpr int mergingManifestFormat = 2;
// Release 0.2.0 would take a sealed state for an empty value.
constexpr int sealedManifestFormat = 3;
// Release 0.3.0 would do the same with a state of format 3, and take a renewed value for a damaged one.
constexpr int manifestFormat = 4;

int manifestFormatFor(const BackupCounts& counts)
{
    if (counts.ofProtocol13 > 0)
        return manifestFormat;
    if (counts.sealed > 0)
        return sealedManifestFormat;
    return counts.merging > 0 ? mergingManifestFormat : plainManifestFormat;
}
constexpr qsizetype maxFilesOfSegment = 1000;

QByteArray checksumLineOf(const QByteArray& json)
{
    return "sha256 " + sha256Of(json).toLatin1() + '\n';
}

QJsonObject countsJson(const BackupCounts& counts)
{
    QJsonObject json{
        {u"keys"_s, counts.keys}, {u"siblings"_s, counts.siblings}, {u"reserved_keys"_s, counts.reserved}};
    if (counts.merging > 0)
        json.insert("merging_keys"_L1, counts.merging);
    if (counts.sealed > 0)
        json.insert("sealed_keys"_L1, counts.sealed);
    if (counts.ofProtocol13 > 0)
        json.insert("protocol_13_keys"_L1, counts.ofProtocol13);
    return json;
}

QJsonObject segmentJson(const SavedSegment& segment)
{
    QJsonArray files;
    for (const DataFile& file : segment.files)
        files.append(QJsonObject{{u"sha256"_s, file.sha256}, {u"bytes"_s, file.bytes}});
    QJsonObject json = countsJson(segment.counts);
    json.insert("files"_L1, files);
    return json;
}

SavedSegment savedSegmentFrom(JsonReader& from)
{
    SavedSegment segment;
    segment.counts = {.keys = from.integerOr("keys"_L1, 0),
                      .siblings = from.integerOr("siblings"_L1, 0),
                      .reserved = from.integerOr("reserved_keys"_L1, 0),
                      .merging = from.integerOr("merging_keys"_L1, 0),
                      .sealed = from.integerOr("sealed_keys"_L1, 0),
                      .ofProtocol13 = from.integerOr("protocol_13_keys"_L1, 0)};
    from.each("files"_L1, maxFilesOfSegment, [&](JsonReader& file) {
        segment.files.append({file.requiredText("sha256"_L1, maxNameLength), file.integerOr("bytes"_L1, 0)});
        if (!isSha256(segment.files.last().sha256)) // it becomes a part of a path
            file.reject(u"sha256"_s);
    });
    return segment;
}

Result<Manifest> manifestFrom(const QJsonObject& json)
{
    JsonReader from(json, JsonSource::Answer);
    const auto time = [&](QLatin1StringView name) {
        return QDateTime::fromString(from.requiredText(name, maxWordLength), Qt::ISODateWithMs);
    };
    Manifest manifest{.number = from.smallIntegerOr("number"_L1, 0),
                      .cluster = from.requiredText("cluster"_L1, maxNameLength),
                      .clusterIds = json.value("cluster_ids"_L1).toVariant().toStringList(),
                      .replication = {from.smallIntegerOr("replicas"_L1, 0),
                                      from.smallIntegerOr("read_quorum"_L1, 0),
                                      from.smallIntegerOr("write_quorum"_L1, 0)},
                      .ring = from.child("ring"_L1),
                      .missing = json.value("missing_members"_L1).toVariant().toStringList(),
                      .began = time("began"_L1),
                      .ended = time("ended"_L1),
                      .segments = {},
                      .strictVersion = from.integerOr("strict_version"_L1, 0),
                      .indexed = indexedPrefixesIn(from),
                      .hasRedisDatabases = from.flagOr(redis_word::databases, false)};
    if (from.has(strict_word::prefixes))
        manifest.strict = strictPrefixesIn(from);
    from.each("segments"_L1, segmentCount,
              [&](JsonReader& segment) { manifest.segments.push_back(savedSegmentFrom(segment)); });
    if (from.failed() || manifest.clusterIds.isEmpty() || manifest.segments.size() != size_t(segmentCount))
        return failure(ErrorCode::Damaged, u"it lacks fields of a manifest, or has invalid ones"_s);
    return manifest;
}

// A manifest counts the reserved keys of each segment. No two of them share one, whatever the partitioners.
bool hasReservedKey(const Manifest& manifest, QByteArrayView bytes)
{
    const Key key = Key::fromBytes(bytes.toByteArray()).value_or(Key::placeholder());
    return std::ranges::any_of(
        std::array{Partitioner::Md5, Partitioner::Md5Mod10000}, [&](Partitioner partitioner) {
            const auto segment = static_cast<size_t>(segmentOf(slotOf(partitioner, key)));
            return manifest.segments.at(segment).counts.reserved > 0;
        });
}

} // namespace

QString sha256Of(QByteArrayView bytes)
{
    return QString::fromLatin1(QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex());
}

bool isSha256(const QString& text)
{
    static const QRegularExpression pattern(uR"(\A[0-9a-f]{64}\z)"_s);
    return pattern.match(text).hasMatch();
}

BackupCounts Manifest::counts() const
{
    BackupCounts all;
    for (const SavedSegment& segment : segments)
        all += segment.counts;
    return all;
}

bool Manifest::hasUsers() const
{
    return hasReservedKey(*this, usersKeyBytes);
}

bool Manifest::hasAlerts() const
{
    return hasReservedKey(*this, alertsKeyBytes);
}

QList<DataFile> Manifest::files() const
{
    QList<DataFile> all;
    for (const SavedSegment& segment : segments)
        all += segment.files;
    return all;
}

qint64 Manifest::bytes() const
{
    qint64 all = 0;
    for (const DataFile& file : files())
        all += file.bytes;
    return all;
}

bool Manifest::isOfCluster(const QStringList& ids) const
{
    return std::ranges::any_of(ids, [this](const QString& id) { return clusterIds.contains(id); });
}

QJsonObject Manifest::summary() const
{
    QJsonObject json = countsJson(counts());
    json.insert("number"_L1, number);
    json.insert("cluster"_L1, cluster);
    json.insert("cluster_ids"_L1, QJsonArray::fromStringList(clusterIds));
    json.insert("replicas"_L1, replication.replicas);
    json.insert("read_quorum"_L1, replication.readQuorum);
    json.insert("write_quorum"_L1, replication.writeQuorum);
    json.insert("missing_members"_L1, QJsonArray::fromStringList(missing));
    json.insert("began"_L1, began.toUTC().toString(Qt::ISODateWithMs));
    json.insert("ended"_L1, ended.toUTC().toString(Qt::ISODateWithMs));
    json.insert("bytes"_L1, bytes());
    if (strictVersion != 0)
        json.insert("strict_version"_L1, strictVersion);
    if (strict)
        json.insert(strict_word::prefixes, strictPrefixesJson(*strict));
    if (!indexed.isEmpty())
        json.insert(range_word::indexedPrefixes, prefixesJson(indexed));
    if (hasRedisDatabases)
        json.insert(redis_word::databases, true);
    return json;
}

QString Manifest::noteOnRedisDatabases(bool targetHasThem) const
{
    if (hasRedisDatabases == targetHasThem)
        return {};
    if (hasRedisDatabases)
        return u"This cluster has only Redis database 0. Clients find the backup's other databases after \"ringctl redis databases on\"."_s;
    return u"The backup has only Redis database 0. Clients that select another one find their keys only after \"ringctl redis databases off\"."_s;
}

QByteArray Manifest::encoded() const
{
    QJsonArray saved;
    for (const SavedSegment& segment : segments)
        saved.append(segmentJson(segment));
    QJsonObject json = summary();
    json.insert("format"_L1, manifestFormatFor(counts()));
    json.insert("ring"_L1, ring);
    json.insert("segments"_L1, saved);
    const QByteArray line = QJsonDocument(json).toJson(QJsonDocument::Compact) + '\n';
    return line + checksumLineOf(line);
}

Result<Manifest> Manifest::decode(const QByteArray& file)
{
    const QByteArray line = file.first(file.indexOf('\n') + 1);
    if (file.sliced(line.size()) != checksumLineOf(line))
        return failure(ErrorCode::Damaged, u"its checksum is wrong or missing"_s);
    const QJsonObject json = documentFrom(line).object();
    if (json.value("format"_L1).toInt() > manifestFormat)
        return failure(ErrorCode::Newer, u"a newer version of this program has written it"_s);
    return manifestFrom(json);
}

} // namespace ringmaster
