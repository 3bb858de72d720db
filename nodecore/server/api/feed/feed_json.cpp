// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/feed/feed_json.h"

#include "nodecore/protocol/words/feed_words.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

void FeedJson::writeChange(JsonWriter& json, const KeyChange& change) const
{
    const SiblingSet set = SiblingSet::decode(change.key, change.set).value_or(SiblingSet());
    json.beginObject();
    json.textField(field::token, change.position.token());
    writeKey(json, change.key);
    const ShownSet shown{change.key, set, m_keys.tokens(), readView(set)};
    writeSiblings(json, shown);
    writeContext(json, shown);
    json.endObject();
}

void FeedJson::writeInto(JsonWriter& json, const FeedPage& page) const
{
    json.textField(field::node, m_names.config().name);
    json.name(field::changes);
    json.beginArray();
    for (const KeyChange& change : page.changes)
        writeChange(json, change);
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

QByteArray FeedJson::linesOf(const FeedPage& page) const
{
    QByteArray lines;
    for (const KeyChange& change : page.changes) {
        JsonWriter json;
        writeChange(json, change);
        lines += json.take() + '\n';
    }
    if (!page.changes.empty())
        return lines;
    JsonWriter json;
    json.beginObject();
    json.textField(field::token, page.next.token());
    json.endObject();
    return json.take() + '\n';
}

} // namespace ringmaster
