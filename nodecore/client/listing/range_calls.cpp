// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/listing/range_calls.h"

#include "nodecore/client/client_json.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString pathOfRange(const ClientRange& range)
{
    QStringList query;
    const auto add = [&query](QLatin1StringView name, const QByteArray& value) {
        if (!value.isEmpty())
            query.append(name + u'=' + QString::fromLatin1(pathSegment(value)));
    };
    add(parameter::prefix, range.prefix);
    add(range_word::start, range.start);
    add(range_word::end, range.end);
    add(parameter::cursor, range.cursor.toUtf8());
    if (range.order == KeyOrder::Descending)
        add(range_word::reverse, "true");
    if (range.detail != RangeRequest::Detail::Values)
        add(range.detail == RangeRequest::Detail::Names ? range_word::keysOnly : range_word::countOnly,
            "true");
    if (range.limit)
        add(parameter::limit, QByteArray::number(*range.limit));
    if (range.quorum)
        add(parameter::r, QByteArray::number(*range.quorum));
    return route::range + u'?' + query.join(u'&');
}

Parsed<ClientRangePage> rangePageFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClientRangePage page;
    reader.require(range_word::items);
    reader.require(field::nextCursor);
    reader.each(range_word::items, maxRangeItems, [&page](JsonReader& item) {
        Result<Key> key = Key::fromBytes(item.bytes(field::key).value_or(QByteArray()));
        Parsed<ClientValue> value =
            item.has(field::siblings) ? batchedValueFrom(item.object()) : ClientValue();
        if (!key)
            item.reject(field::key);
        else if (!value)
            item.fail(value.error());
        else
            page.items.append({*std::move(key), *std::move(value)});
    });
    page.count = reader.smallIntegerOr(range_word::count, 0);
    page.nextCursor = reader.textOr(field::nextCursor, qsizetype{2} * Key::maxBytes, {});
    return finished(reader, std::move(page));
}

Parsed<QList<ClientIndex>> indexesFrom(const QJsonObject& object)
{
    return requiredField<QList<ClientIndex>>(object, range_word::indexes, wire::maxIndexDeclarations);
}

QString pathOfIndex(const QByteArray& prefix)
{
    return route::indexes + u"?prefix="_s + QString::fromLatin1(pathSegment(prefix));
}

} // namespace

void readRange(NodeClient& client, const ClientRange& range, QObject* context,
               ClientCallback<ClientRangePage> done)
{
    client.json(pathOfRange(range), context, parsedBy(rangePageFrom, std::move(done)));
}

void listIndexes(NodeClient& client, QObject* context, IndexesCallback done)
{
    client.json(route::indexes, context, parsedBy(indexesFrom, std::move(done)));
}

void addIndex(NodeClient& client, const QByteArray& prefix, QObject* context, IndexesCallback done)
{
    client.send("PUT", pathOfIndex(prefix), {}, context, parsedBy(indexesFrom, std::move(done)));
}

void removeIndex(NodeClient& client, const QByteArray& prefix, QObject* context, IndexesCallback done)
{
    client.send("DELETE", pathOfIndex(prefix), {}, context, parsedBy(indexesFrom, std::move(done)));
}

} // namespace ringmaster
