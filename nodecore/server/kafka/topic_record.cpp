// SPDX-License-Identifier: GPL-3.0-or-later
// The header ringmaster-set is the encoded set with its values cut out, so that no value is sent twice:
//
//   set header = (piece, varint number of a value)..., piece       one pair for each value of the record
//   piece      = varint length, bytes of the encoded set
//
// Value 0 is the record's value, if it has one; the values of the headers ringmaster-sibling follow. The JSON
// of a counter, a set or a map is no part of the encoded set, so the header of such a key is one piece.
#include "nodecore/server/kafka/topic_record.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/server/modify/shown_value.h"

#include <algorithm>
#include <limits>
#include <tuple>

namespace ringmaster {

namespace {

void appendDot(QByteArray& list, Dot dot)
{
    if (!list.isEmpty())
        list += ',';
    list += QByteArray::number(dot.actor.value, 16).rightJustified(16, '0') + ':' +
            QByteArray::number(dot.counter);
}

// Returns the siblings that have a value: first the one that lives longest, and among equals the one written
// last. All replicas agree on this order, and an expired value never stands for a key that has another. Only
// the last of several overwrites comes before all that.
std::vector<const Sibling*> valuesAmong(const std::vector<Sibling>& siblings,
                                        std::optional<Dot> lastOverwrite)
{
    std::vector<const Sibling*> values;
    for (const Sibling& sibling : siblings) {
        if (!sibling.tombstone)
            values.push_back(&sibling);
    }
    std::ranges::sort(values, std::greater(), [lastOverwrite](const Sibling* value) {
        constexpr WallTime never{std::numeric_limits<qint64>::max()};
        return std::tuple(value->dot == lastOverwrite, expiryOf(*value).value_or(never), value->written,
                          value->dot);
    });
    return values;
}

void addExpiryHeaders(TopicRecord& record, const std::vector<Sibling>& siblings)
{
    QByteArray expires, expired;
    for (const Sibling& sibling : siblings) {
        if (const std::optional<WallTime> time = expiryOf(sibling)) {
            appendDot(expires, sibling.dot);
            expires += '=' + QByteArray::number(time->msSinceEpoch);
        } else if (hasExpiredMark(sibling.metadata)) {
            appendDot(expired, sibling.dot);
        }
    }
    if (!expires.isEmpty())
        record.headers.push_back({record_header::expires.toByteArray(), expires});
    if (!expired.isEmpty())
        record.headers.push_back({record_header::expired.toByteArray(), expired});
}

// A type may contain commas, so each has its own header.
void addContentTypeHeaders(TopicRecord& record, const std::vector<const Sibling*>& values)
{
    for (const Sibling* value : values) {
        const QByteArray type = contentTypeIn(value->metadata);
        if (type.isEmpty())
            continue;
        QByteArray dot;
        appendDot(dot, value->dot);
        record.headers.push_back({record_header::contentType.toByteArray(), dot + '=' + type});
    }
}

// An encoded set ends with the metadata and the value of each sibling; see sibling_set_encoding.cpp.
QByteArray cutOutValues(QByteArrayView encoded, const std::vector<Sibling>& siblings,
                        const std::vector<const Sibling*>& values)
{
    qsizetype at = encoded.size();
    for (const Sibling& sibling : siblings)
        at -= sibling.metadata.size() + sibling.value.size();
    ByteWriter to;
    qsizetype pieceStart = 0;
    for (const Sibling& sibling : siblings) {
        at += sibling.metadata.size();
        if (sibling.tombstone)
            continue;
        to.bytes(encoded.first(at).sliced(pieceStart));
        to.varint(static_cast<quint64>(std::find(values.begin(), values.end(), &sibling) - values.begin()));
        at += sibling.value.size();
        pieceStart = at;
    }
    to.bytes(encoded.sliced(pieceStart));
    return to.take();
}

// Each value is used at most once, so the result is never larger than the record.
std::optional<QByteArray> putValuesBack(QByteArrayView pieces, const std::vector<QByteArray>& values)
{
    ByteReader alone(pieces);
    if (const QByteArrayView whole = alone.view(pieces.size()); alone.finished())
        return whole.toByteArray();
    ByteReader from(pieces);
    ByteWriter to;
    std::vector<bool> isUsed(values.size());
    for (size_t i = 0; i < values.size(); ++i) {
        to.raw(from.view(pieces.size()));
        const quint64 number = from.varint();
        if (from.failed() || number >= values.size() || isUsed[number])
            return std::nullopt;
        isUsed[number] = true;
        to.raw(values[number]);
    }
    to.raw(from.view(pieces.size()));
    return from.finished() ? std::optional(to.take()) : std::nullopt;
}

} // namespace

std::optional<QByteArray> TopicRecord::header(QByteArrayView name) const
{
    const auto found = std::find_if(headers.begin(), headers.end(),
                                    [name](const Header& each) { return each.name == name; });
    return found == headers.end() ? std::nullopt : std::optional(found->value);
}

Result<TopicRecord> recordOf(const KeyedSet& change, const RecordOrigin& origin)
{
    const Result<SiblingSet> set = SiblingSet::decode(change.key, change.set);
    if (!set)
        return std::unexpected(set.error());
    const std::vector<Sibling> siblings = set->siblings();
    const std::optional<Dot> last = lastOverwriteIn(*set);
    const std::vector<const Sibling*> values = valuesAmong(siblings, last);
    const bool isDeleted = values.empty() || (last && values.front()->dot != last);
    QByteArray context, dots, tombstones;
    const VersionVector seen = crdt::withMark(set->context(), crdt::Mark::None);
    for (const VersionVector::Entry& entry : seen.entries())
        appendDot(context, {entry.actor, entry.counter});
    for (const Sibling* value : values)
        appendDot(dots, value->dot);
    for (const Sibling& sibling : siblings) {
        if (sibling.tombstone)
            appendDot(tombstones, sibling.dot);
    }

    TopicRecord record{change.key.bytes(), isDeleted ? std::nullopt : std::optional(values[0]->value)};
    const auto add = [&record](QByteArrayView name, const QByteArray& value) {
        record.headers.push_back({name.toByteArray(), value});
    };
    add(record_header::cluster, origin.cluster);
    add(record_header::node, origin.node);
    add(record_header::context, context);
    if (!dots.isEmpty())
        add(record_header::dots, dots);
    if (!tombstones.isEmpty())
        add(record_header::tombstones, tombstones);
    addExpiryHeaders(record, siblings);
    addContentTypeHeaders(record, values);
    for (size_t i = isDeleted ? 0 : 1; i < values.size(); ++i)
        add(record_header::sibling, values[i]->value);
    const QByteArray encoded = SiblingSet::hasChecksums(change.set) ? change.set : set->encoded();
    add(record_header::set,
        set->hasStates() ? cutOutValues(encoded, {}, {}) : cutOutValues(encoded, siblings, values));
    return record;
}

TopicRecord withoutValues(const TopicRecord& record)
{
    // Null would tell consumers that the key was deleted.
    TopicRecord stub{record.key, record.value ? std::optional(QByteArray()) : std::nullopt};
    qsizetype omitted = record.value ? record.value->size() : 0;
    for (const TopicRecord::Header& header : record.headers) {
        if (header.name == record_header::sibling)
            omitted += header.value.size();
        else if (header.name != record_header::set)
            stub.headers.push_back(header);
    }
    stub.headers.push_back({record_header::omitted.toByteArray(), QByteArray::number(omitted)});
    return stub;
}

std::optional<KeyedSet> setIn(const TopicRecord& record)
{
    const Result<Key> key = Key::fromBytes(record.key);
    const std::optional<QByteArray> pieces = record.header(record_header::set);
    if (!key || isReservedKey(record.key) || !pieces)
        return std::nullopt;
    std::vector<QByteArray> values;
    if (record.value)
        values.push_back(*record.value);
    for (const TopicRecord::Header& header : record.headers) {
        if (header.name == record_header::sibling)
            values.push_back(header.value);
    }
    std::optional<QByteArray> set = putValuesBack(*pieces, values);
    if (!set || SiblingSet::verify(*key, *set) != Soundness::Sound)
        return std::nullopt;
    return KeyedSet{*key, std::move(*set)};
}

} // namespace ringmaster
