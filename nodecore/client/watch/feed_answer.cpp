// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/watch/feed_answer.h"

#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/feed_words.h"

namespace ringmaster {

namespace {

constexpr qsizetype maxChangesInPage = 10000;

ClientFeedPage positionFrom(JsonReader& from)
{
    ClientFeedPage page;
    page.node = from.requiredText(field::node, maxNameLength);
    page.token = from.requiredText(field::token, maxNameLength);
    return page;
}

QStringList expiriesIn(const QJsonObject& change)
{
    QStringList dots;
    for (const QJsonValue& sibling : change.value(field::siblings).toArray()) {
        if (sibling[field::expired].toBool())
            dots.append(sibling[field::dot].toString());
    }
    return dots;
}

} // namespace

Parsed<ClientFeedPage> feedPageFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClientFeedPage page = positionFrom(reader);
    page.hasMore = reader.flagOr(field::more, false);
    reader.require(field::changes);
    reader.each(field::changes, maxChangesInPage, [&page](JsonReader& one) {
        std::optional<QByteArray> key = bytesField(one.object(), field::key);
        Parsed<ClientValue> value = batchedValueFrom(one.object());
        if (key && value && !value->siblings.isEmpty())
            page.changes.append({std::move(*key), std::move(value->siblings), expiriesIn(one.object())});
        else
            one.reject(key ? field::siblings : field::key);
    });
    return finished(reader, std::move(page));
}

Parsed<ClientFeedPage> feedGapFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClientFeedPage page = positionFrom(reader);
    return finished(reader, std::move(page));
}

} // namespace ringmaster
