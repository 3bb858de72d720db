// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/inspection/replica_calls.h"

#include "nodecore/client/inspection/parsed_by.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/route.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostEntries = 10'000; // of any list in an answer
constexpr qsizetype mostSentence = 4096;
constexpr qsizetype mostCursor = 8192;

// Reads a required object within an answer.
template <class Read>
void readChild(JsonReader& from, QLatin1StringView name, Read read)
{
    from.require(name);
    JsonReader child(from.child(name), JsonSource::Answer, name);
    read(child);
    if (child.failed())
        from.reject(name);
}

QByteArray listedKeyFrom(JsonReader& from)
{
    const std::optional<QByteArray> key = bytesField(from.object(), field::key);
    if (!key || !Key::fromBytes(*key))
        from.reject(field::key);
    return key.value_or(QByteArray());
}

Slot listedSlotFrom(JsonReader& from)
{
    const int number = from.smallIntegerOr(field::slot, -1);
    if (number < 0 || number >= slotCount)
        from.reject(field::slot);
    return Slot{static_cast<quint16>(number)};
}

quint64 countFrom(JsonReader& from, QLatin1StringView name)
{
    return static_cast<quint64>(std::max(0, from.smallIntegerOr(name, 0)));
}

QStringList nodeNamesFrom(JsonReader& from, QLatin1StringView name)
{
    const QJsonArray array = from.object().value(name).toArray();
    QStringList names;
    for (const QJsonValue& each : array) {
        if (!each.isString() || each.toString().size() > maxNameLength || names.size() == mostEntries)
            from.reject(name);
        else
            names.append(each.toString());
    }
    return names;
}

ClientNextPage nextPageFrom(JsonReader& from)
{
    from.require(field::nextCursor);
    return {from.textOr(field::nextCursor, mostCursor, {}), from.smallIntegerOr(field::nextSlot, 0)};
}

ClientTreePath::Branch branchFrom(JsonReader& from)
{
    return {from.requiredText(field::hash, maxWordLength), from.integerOr(field::objects, 0)};
}

Parsed<ClientTreePath> treePathFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    ClientTreePath path;
    path.root = branchFrom(from);
    path.reachesPeer = from.flagOr(field::reachable, false);
    size_t levels = 0;
    from.each(field::levels, HashTree::leafLevel, [&](JsonReader& level) {
        size_t children = 0;
        level.each(field::children, HashTree::fanOut,
                   [&](JsonReader& child) { path.children.at(levels).at(children++) = branchFrom(child); });
        if (children != HashTree::fanOut)
            level.reject(field::children);
        ++levels;
    });
    if (levels != HashTree::leafLevel)
        from.reject(field::levels);
    return finished(from, std::move(path));
}

ClientCopy heldVersionsFrom(JsonReader& from)
{
    ClientCopy copy;
    copy.error = from.textOr(field::error, mostSentence, {});
    from.each(field::siblings, mostEntries, [&](JsonReader& one) {
        ClientSibling& sibling = copy.siblings.emplaceBack();
        sibling.dot = one.requiredText(field::dot, maxWordLength);
        sibling.deleted = one.flagOr(field::deleted, false);
        sibling.bytes = one.integerOr(field::bytes, 0);
        sibling.writtenMs = one.integerOr(field::writtenMs, 0);
        sibling.contentType = contentTypeFrom(one);
        const QJsonObject ofJoin = one.child(field::clock);
        for (auto entry = ofJoin.begin(); entry != ofJoin.end(); ++entry)
            sibling.clock.append({entry.key(), static_cast<quint64>(entry.value().toInteger())});
    });
    const QJsonObject clock = from.child(field::clock);
    for (auto entry = clock.begin(); entry != clock.end(); ++entry)
        copy.clock.insert(entry.key(), static_cast<quint64>(entry.value().toInteger()));
    return copy;
}

ClientCopy heldCopyFrom(JsonReader& from)
{
    ClientCopy copy = heldVersionsFrom(from);
    copy.key = listedKeyFrom(from);
    copy.slot = listedSlotFrom(from);
    copy.hash = from.requiredText(field::hash, maxWordLength);
    return copy;
}

Parsed<ClientCopiesPage> copiesPageFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    ClientCopiesPage page{{}, nextPageFrom(from)};
    from.require(field::copies);
    from.each(field::copies, mostEntries, [&](JsonReader& one) { page.copies.append(heldCopyFrom(one)); });
    return finished(from, std::move(page));
}

Parsed<ClientLargestPage> largestPageFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    const auto sizesFrom = [&](QLatin1StringView name) {
        QList<ClientKeySize> sizes;
        from.require(name);
        from.each(name, mostEntries, [&](JsonReader& one) {
            sizes.append(
                {listedKeyFrom(one), one.integerOr(field::bytes, 0), one.integerOr(field::siblings, 0)});
        });
        return sizes;
    };
    ClientLargestPage page{sizesFrom(field::byBytes), sizesFrom(field::bySiblings), nextPageFrom(from)};
    return finished(from, std::move(page));
}

template <class Item>
FrequentItems<Item> frequentFrom(JsonReader& from, QLatin1StringView name, Item (*itemFrom)(JsonReader&))
{
    FrequentItems<Item> items;
    items.total = countFrom(from, field::requests);
    readChild(from, name, [&](JsonReader& list) {
        items.othersAtMost = countFrom(list, field::othersAtMost);
        list.each(field::entries, mostEntries, [&](JsonReader& one) {
            const quint64 most = countFrom(one, field::atMost);
            items.entries.push_back(
                {itemFrom(one), most, most - std::min(most, countFrom(one, field::atLeast))});
        });
    });
    return items;
}

Parsed<ClientHotSpots> hotSpotsFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    ClientHotSpots spots{from.integerOr(field::ms, 0), frequentFrom(from, field::keys, listedKeyFrom),
                         frequentFrom(from, field::slots, listedSlotFrom)};
    return finished(from, std::move(spots));
}

Parsed<ClientReapState> reapStateFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    ClientReapState state;
    readChild(from, field::copy, [&](JsonReader& copy) { state.copy = heldCopyFrom(copy); });
    readChild(from, field::hinted, [&](JsonReader& hints) { state.hinted = heldVersionsFrom(hints); });
    state.voters = nodeNamesFrom(from, field::voters);
    state.view = from.textOr(field::view, maxWordLength, {});
    state.wouldVote = from.flagOr(field::wouldVote, false);
    state.cannotVote = from.textOr(field::cannotVote, mostSentence, {});
    if (from.has(field::progress)) {
        readChild(from, field::progress, [&](JsonReader& progress) {
            state.progress = {.stage = progress.requiredWord<ReapStage>(field::stage),
                              .timeLeftMs = progress.integerOr(field::timeLeftMs, 0),
                              .afterMs = progress.integerOr(field::afterMs, 0),
                              .quietMs = progress.integerOr(field::quietMs, 0),
                              .notVoted = nodeNamesFrom(progress, field::notVoted)};
        });
    }
    return finished(from, std::move(state));
}

QString percentEncoded(const QByteArray& bytes)
{
    return QString::fromLatin1(pathSegment(bytes));
}

QString sharedRangeQuery(const ClientSharedRange& shared)
{
    return u"first=%1&last=%2&peer="_s.arg(shared.range.first.value).arg(shared.range.last.value) +
           percentEncoded(shared.peer.toUtf8());
}

QString cursorQuery(const QString& cursor)
{
    return u"cursor="_s + percentEncoded(cursor.toUtf8());
}

} // namespace

void askTreePath(NodeClient& node, const ClientSharedRange& shared, Slot towards, QObject* context,
                 ClientCallback<ClientTreePath> done)
{
    node.json(route::tree + u"?slot=%1&"_s.arg(towards.value) + sharedRangeQuery(shared), context,
              parsedBy(treePathFrom, std::move(done)));
}

void askCopies(NodeClient& node, const ClientSharedRange& shared, const QString& cursor, QObject* context,
               ClientCallback<ClientCopiesPage> done)
{
    node.json(route::copies + u"?"_s + sharedRangeQuery(shared) + u'&' + cursorQuery(cursor), context,
              parsedBy(copiesPageFrom, std::move(done)));
}

void askTombstones(NodeClient& node, const QString& cursor, QObject* context,
                   ClientCallback<ClientCopiesPage> done)
{
    node.json(route::tombstones + u"?"_s + cursorQuery(cursor), context,
              parsedBy(copiesPageFrom, std::move(done)));
}

void askLargest(NodeClient& node, const QString& cursor, QObject* context,
                ClientCallback<ClientLargestPage> done)
{
    node.json(route::largest + u"?"_s + cursorQuery(cursor), context,
              parsedBy(largestPageFrom, std::move(done)));
}

void askReapState(NodeClient& node, const Key& key, QObject* context, ClientCallback<ClientReapState> done)
{
    node.json(route::filled(route::reaping, percentEncoded(key.bytes())), context,
              parsedBy(reapStateFrom, std::move(done)));
}

void askHotSpots(NodeClient& node, QObject* context, ClientCallback<ClientHotSpots> done)
{
    node.json(route::hot, context, parsedBy(hotSpotsFrom, std::move(done)));
}

} // namespace ringmaster
