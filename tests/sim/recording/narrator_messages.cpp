// SPDX-License-Identifier: GPL-3.0-or-later
// Narrator: messages between nodes.
#include "tests/sim/recording/narrator.h"
#include "tests/sim/trace.h"

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

// Visits a message and returns its keys, label and text. A message without keys gets an empty event.
class Narrator::MessageText {
public:
    using Event = recording::Event;

    MessageText(Narrator& narrator, int from)
        : m_narrator(narrator)
        , m_from(from)
    {}

    Event operator()(const auto&) const { return {}; }

    Event operator()(const wire::ReadRequest& m) const
    {
        return request(m.id, {nameOf(m.key)}, u"read"_s,
                       u"read "_s + nameOf(m.key) + (m.standsIn ? u", as a fallback"_s : QString()));
    }
    Event operator()(const wire::ReadReply& m) const
    {
        return reply(m, u"reply"_s, u"holds "_s + (m.hasDigest ? u"the same"_s : textOf(m.set)));
    }

    Event operator()(const wire::WriteRequest& m) const
    {
        const QString label = m.hintFor ? u"hint"_s : m.id.isNone() ? u"repair"_s : u"write"_s;
        const QString verb = m.hintFor ? u"keep a hint for %1 of"_s.arg(nodeNameOf(*m.hintFor)) : label;
        return request(m.id, {nameOf(m.key)}, label, u"%1 %2: %3"_s.arg(verb, nameOf(m.key), textOf(m.set)));
    }
    Event operator()(const wire::WriteReply& m) const
    {
        return reply(m, u"ack"_s, u"acknowledges the write"_s);
    }

    Event operator()(const wire::ReadBatchRequest& m) const
    {
        const QStringList keys = keysOf(m.items);
        return request(m.id, keys, u"read"_s, u"compare the copies of "_s + keys.join(u", "_s));
    }
    Event operator()(const wire::ReadBatchReply& m) const
    {
        return {.keys = m_narrator.m_keysAsked[m.to.id],
                .label = u"reply"_s,
                .text =
                    u"holds the same for %1 of %2"_s.arg(std::ranges::count(m.same, 1)).arg(m.same.size())};
    }
    Event operator()(const wire::WriteBatchRequest& m) const
    {
        return request(m.id, keysOf(m.items), u"write"_s, u"write "_s + textOf(m.items));
    }
    Event operator()(const wire::WriteBatchReply& m) const
    {
        const auto stored = std::count(m.errors.begin(), m.errors.end(), std::nullopt);
        return {.keys = m_narrator.m_keysAsked[m.to.id],
                .label = stored > 0 ? u"ack"_s : u"refused"_s,
                .text = u"acknowledges %1 of %2 writes"_s.arg(stored).arg(m.errors.size())};
    }

    Event operator()(const wire::ForwardRequest& m) const
    {
        const QString write = m.content ? u"put %1 = %2"_s.arg(nameOf(m.key), valueText(*m.content))
                                        : u"delete "_s + nameOf(m.key);
        return request(m.id, {nameOf(m.key)}, u"forward"_s, u"coordinate: "_s + write);
    }
    Event operator()(const wire::ForwardReply& m) const
    {
        return reply(m, u"done"_s, u"has coordinated the write: "_s + textOf(m.set));
    }

    Event operator()(const wire::SyncRequest& m) const
    {
        return request(m.id, keysOf(m.items), u"sync"_s, u"anti-entropy sends "_s + textOf(m.items));
    }
    Event operator()(const wire::SyncReply& m) const
    {
        return reply(m, u"synced"_s,
                     m.items.empty() ? u"has merged them"_s
                                     : u"has merged them, and holds "_s + textOf(m.items));
    }
    Event operator()(const wire::SlotsReply& m) const
    {
        std::vector<wire::SyncRequest::Item> sent;
        for (const wire::SlotsReply::Item& item : m.items) {
            if (!item.set.isEmpty())
                sent.push_back({item.key, item.set});
        }
        return request({}, keysOf(sent), u"copy"_s, u"anti-entropy sends "_s + textOf(sent));
    }

    Event operator()(const wire::HandoffRequest& m) const
    {
        return request(m.id, keysOf(m.items), u"handoff"_s, u"hands over its hints of "_s + textOf(m.items));
    }
    Event operator()(const wire::HandoffReply& m) const
    {
        return reply(m, u"ack"_s, u"has stored the hints"_s);
    }

    Event operator()(const wire::ReapCheckRequest& m) const
    {
        const QStringList keys = keysOf(m.items);
        return request(m.id, keys, u"reap?"_s, u"may the tombstones of %1 go?"_s.arg(keys.join(u", "_s)));
    }
    Event operator()(const wire::ReapCheckReply& m) const
    {
        const auto agreed = std::count(m.clear.begin(), m.clear.end(), 1);
        return reply(m, u"vote"_s, u"agrees to reap %1 of %2"_s.arg(agreed).arg(m.clear.size()));
    }
    Event operator()(const wire::ReapRequest& m) const
    {
        const QStringList keys = keysOf(m.items);
        return request({}, keys, u"reap"_s, u"reap the tombstones of "_s + keys.join(u", "_s));
    }

private:
    static QString nameOf(const Key& key) { return QString::fromUtf8(key.bytes()); }

    template <class Item>
    static QStringList keysOf(const std::vector<Item>& items)
    {
        QStringList keys;
        for (const Item& item : items)
            keys << nameOf(item.key);
        return keys;
    }

    QString textOf(const QByteArray& encoded) const
    {
        if (encoded.isEmpty())
            return u"nothing"_s;
        const std::optional<SiblingSet> set = readSet(Key::placeholder(), encoded);
        return set ? m_narrator.setText(m_from, *set) : u"an unreadable set"_s;
    }

    QString textOf(const std::vector<wire::SyncRequest::Item>& items) const
    {
        QStringList texts;
        for (const wire::SyncRequest::Item& item : items)
            texts << nameOf(item.key) + u": "_s + textOf(item.set);
        return texts.join(u" · "_s);
    }

    Event request(wire::RequestId id, const QStringList& keys, const QString& label,
                  const QString& text) const
    {
        if (!id.isNone())
            m_narrator.m_keysAsked[id] = keys;
        return {.keys = keys, .label = label, .text = text};
    }

    template <class Reply>
    Event reply(const Reply& m, const QString& label, const QString& text) const
    {
        return {.keys = m_narrator.m_keysAsked[m.to.id],
                .label = m.error ? u"refused"_s : label,
                .text = m.error ? u"refuses: "_s + m.error->message : text};
    }

    Narrator& m_narrator;
    int m_from;
};

recording::Event Narrator::message(int from, const wire::Message& message)
{
    recording::Event event = std::visit(MessageText(*this, from), message);
    if (event.keys.isEmpty()) {
        const QString type = typeOf(message);
        event = {.label = QString(type).remove(u"Request"_s).remove(u"Reply"_s).toLower(),
                 .text = type,
                 .isBackground = true};
    }
    event.node = nodeName(from);
    return event;
}

} // namespace ringmaster::sim
