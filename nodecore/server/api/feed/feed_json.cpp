// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/feed/feed_json.h"

#include "nodecore/protocol/words/feed_words.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

QByteArray FeedJson::textOf(const KeyChange& change) const
{
    JsonWriter json;
    const SiblingSet set = SiblingSet::decode(change.key, change.set).value_or(SiblingSet());
    json.beginObject();
    json.textField(field::token, change.position.token());
    writeKey(json, change.key);
    const ShownSet shown{change.key, set, m_keys.tokens(), readView(set)};
    writeSiblings(json, shown);
    writeContext(json, shown);
    json.endObject();
    return json.take();
}

void FeedJson::writeInto(JsonWriter& json, const FeedText& page) const
{
    json.textField(field::node, m_names.config().name);
    json.name(field::changes);
    json.beginArray();
    for (const QByteArray& change : page.changes)
        json.written(change);
    json.endArray();
    json.textField(field::token, page.next.token());
    json.booleanField(field::more, page.hasMore);
}

void FeedJson::writeInto(JsonWriter& json, const FeedRefusal& refusal) const
{
    json.textField(field::error, QByteArrayView(wordOf(refusal.error.word)));
    json.textField(field::message, refusal.error.message);
    json.textField(field::node, m_names.config().name);
    if (refusal.resumeAt)
        json.textField(field::token, refusal.resumeAt->token());
}

QByteArray FeedJson::linesOf(const FeedText& page)
{
    if (!page.changes.isEmpty())
        return page.changes.join('\n') + '\n';
    JsonWriter json;
    json.beginObject();
    json.textField(field::token, page.next.token());
    json.endObject();
    return json.take() + '\n';
}

} // namespace ringmaster
