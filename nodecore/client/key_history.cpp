// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/key_history.h"

#include "nodecore/client/client_json.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/field.h"

#include <algorithm>
#include <numeric>

namespace ringmaster {

namespace {

constexpr qsizetype maxVersions = 10'000;
constexpr qsizetype mostDensityParts = 65'536;

ClientVersion versionFrom(JsonReader& from)
{
    ClientVersion version;
    version.dot = from.requiredText(field::dot, maxWordLength);
    version.writtenMs = from.integerOr(field::writtenMs, 0);
    if (const qint64 expiresMs = from.integerOr(field::expiresMs, 0);
        version.writtenMs >= 0 && expiresMs > version.writtenMs)
        version.ttl = std::chrono::ceil<std::chrono::seconds>(
            std::min<Ttl>(Ttl(expiresMs - version.writtenMs), maxTtl));
    version.deleted = from.flagOr(field::deleted, false);
    if (std::optional<QByteArray> value = bytesField(from.object(), field::value))
        version.value = std::move(*value);
    else if (!version.deleted)
        from.reject(field::value);
    version.contentType = contentTypeFrom(from);
    if (from.has(field::seen)) {
        version.seen.emplace();
        JsonReader seen(from.child(field::seen), JsonSource::Answer, field::seen);
        const QStringList actors = seen.object().keys();
        for (const QString& actor : actors)
            version.seen->insert(actor, static_cast<quint64>(seen.object().value(actor).toInteger()));
    }
    if (from.has(field::supersededMs))
        version.supersededMs = from.integerOr(field::supersededMs, 0);
    return version;
}

quint64 writesSeenBy(const ClientVersion& version)
{
    return version.seen ? std::accumulate(version.seen->begin(), version.seen->end(), quint64{0}) : 0;
}

// Adds what another replica knows about the same version.
void completeVersion(ClientVersion& known, const ClientVersion& other)
{
    if (!known.supersededMs)
        known.supersededMs = other.supersededMs;
    // The other replica has joined more states of a counter, a set or a map under this dot.
    if (writesSeenBy(other) > writesSeenBy(known)) {
        known.value = other.value;
        known.seen = other.seen;
    }
}

} // namespace

bool hadSeen(const ClientVersion& later, const ClientVersion& earlier)
{
    const qsizetype colon = earlier.dot.lastIndexOf(QLatin1Char(':'));
    if (!later.seen || colon < 0 || later.dot == earlier.dot)
        return false;
    const quint64 counter = QStringView(earlier.dot).sliced(colon + 1).toULongLong();
    return counter > 0 && later.seen->value(earlier.dot.left(colon), 0) >= counter;
}

QList<ClientVersion> mergedHistory(const QList<ClientKeyHistory>& answers)
{
    QList<ClientVersion> merged;
    for (const ClientKeyHistory& answer : answers) {
        for (const ClientVersion& version : answer.versions) {
            const auto known = std::find_if(merged.begin(), merged.end(), [&](const ClientVersion& other) {
                return other.dot == version.dot;
            });
            if (known == merged.end())
                merged.append(version);
            else
                completeVersion(*known, version);
        }
    }
    std::stable_sort(merged.begin(), merged.end(), [](const ClientVersion& a, const ClientVersion& b) {
        return a.writtenMs > b.writtenMs;
    });
    return merged;
}

Parsed<ClientKeyHistory> keyHistoryFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    ClientKeyHistory history;
    history.node = from.requiredText(field::node, maxNameLength);
    history.keeps = from.smallIntegerOr(field::keeps, 0);
    from.require(field::siblings);
    from.require(field::superseded);
    for (const QLatin1StringView list : {field::siblings, field::superseded})
        from.each(list, maxVersions, [&](JsonReader& one) { history.versions.append(versionFrom(one)); });
    if (from.failed())
        return std::unexpected(*from.problem());
    return history;
}

Parsed<QList<qint64>> densityFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    from.require(field::keys);
    const QJsonArray counts = object.value(field::keys).toArray();
    if (counts.size() > mostDensityParts)
        from.reject(field::keys);
    if (from.failed())
        return std::unexpected(*from.problem());
    QList<qint64> keys;
    for (const QJsonValue& count : counts)
        keys.append(count.toInteger());
    return keys;
}

} // namespace ringmaster
