// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/inspection/replica_calls.h"

#include "nodecore/client/client_json.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/route.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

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

template <class Item>
FrequentItems<Item> frequentFrom(JsonReader& from, QLatin1StringView name, Item (*itemFrom)(JsonReader&))
{
    FrequentItems<Item> items;
    items.total = countFrom(from, field::requests);
    from.require(name);
    JsonReader list(from.child(name), JsonSource::Answer, name);
    items.othersAtMost = countFrom(list, field::othersAtMost);
    list.each(field::entries, mostReplicaEntries, [&](JsonReader& one) {
        const quint64 most = countFrom(one, field::atMost);
        items.entries.push_back({itemFrom(one), most, most - std::min(most, countFrom(one, field::atLeast))});
    });
    if (list.failed())
        from.reject(name);
    return items;
}

Parsed<ClientHotSpots> hotSpotsFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    ClientHotSpots spots{from.integerOr(field::ms, 0), frequentFrom(from, field::keys, listedKeyFrom),
                         frequentFrom(from, field::slots, listedSlotFrom)};
    return finished(from, std::move(spots));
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
              parsedBy(answerFrom<ClientCopiesPage>, std::move(done)));
}

void askTombstones(NodeClient& node, const QString& cursor, QObject* context,
                   ClientCallback<ClientCopiesPage> done)
{
    node.json(route::tombstones + u"?"_s + cursorQuery(cursor), context,
              parsedBy(answerFrom<ClientCopiesPage>, std::move(done)));
}

void askLargest(NodeClient& node, const QString& cursor, QObject* context,
                ClientCallback<ClientLargestPage> done)
{
    node.json(route::largest + u"?"_s + cursorQuery(cursor), context,
              parsedBy(answerFrom<ClientLargestPage>, std::move(done)));
}

void askReapState(NodeClient& node, const Key& key, QObject* context, ClientCallback<ClientReapState> done)
{
    node.json(route::filled(route::reaping, percentEncoded(key.bytes())), context,
              parsedBy(answerFrom<ClientReapState>, std::move(done)));
}

void askHotSpots(NodeClient& node, QObject* context, ClientCallback<ClientHotSpots> done)
{
    node.json(route::hot, context, parsedBy(hotSpotsFrom, std::move(done)));
}

} // namespace ringmaster
