// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/peer/datagram_keys.h"

#include "nodecore/base/bytes.h"

#include <QtEndian>

#include <openssl/crypto.h>

namespace ringmaster {

namespace {

constexpr qsizetype sealHeadBytes = 16;
constexpr qsizetype tagBytes = DatagramKeys::addedBytes - sealHeadBytes;

QByteArray derived(const Hmac& from, QByteArrayView purpose, quint64 number)
{
    ByteWriter input;
    input.raw(purpose);
    input.u64(number);
    return from.of(input.result());
}

} // namespace

DatagramKeys::Direction::Direction(const Hmac& secret, NodeId sender)
    : root(derived(secret, "sender", sender.value))
    , id(qFromBigEndian<quint64>(derived(root, "id", 0).constData()))
{}

// A node handles a few datagrams a second, so the key is derived each time.
QByteArray DatagramKeys::Direction::tagOf(quint64 sequence, QByteArrayView bytes) const
{
    return Hmac(derived(root, "key", sequence / datagramsPerKey)).of(bytes).first(tagBytes);
}

DatagramSessionId DatagramKeys::add(Pair pair, QByteArrayView secret)
{
    const Hmac shared(secret);
    Session session{
        .member = pair.member, .outgoing = {shared, pair.self}, .incoming = {shared, pair.member}};
    const DatagramSessionId id{session.incoming.id};
    m_sessions.emplace(id, std::move(session));
    return id;
}

void DatagramKeys::use(DatagramSessionId id)
{
    if (const auto found = m_sessions.find(id); found != m_sessions.end())
        m_inUse.insert(found->second.member, id);
}

// A session that was never used here is kept too: the member may have taken it for its link.
void DatagramKeys::end(DatagramSessionId id, Time now)
{
    Session* session = find(id, now);
    if (!session)
        return;
    session->ended = now;
    forgetOldest(session->member);
    std::erase_if(m_sessions, [now](const auto& entry) { return entry.second.isOver(now); });
    m_inUse.removeIf([this](const auto& entry) { return !m_sessions.contains(entry.value()); });
}

void DatagramKeys::forgetEnded(NodeId member)
{
    std::erase_if(m_sessions, [member](const auto& entry) {
        return entry.second.member == member && entry.second.ended;
    });
}

void DatagramKeys::forgetOldest(NodeId member)
{
    std::multimap<Time, DatagramSessionId> ended;
    for (const auto& [id, session] : m_sessions) {
        if (session.member == member && session.ended && id != m_inUse.value(member))
            ended.emplace(*session.ended, id);
    }
    if (std::ssize(ended) > maxEndedSessions)
        m_sessions.erase(ended.begin()->second);
}

DatagramKeys::Session* DatagramKeys::find(DatagramSessionId id, Time now)
{
    const auto found = m_sessions.find(id);
    return found == m_sessions.end() || found->second.isOver(now) ? nullptr : &found->second;
}

std::optional<QByteArray> DatagramKeys::seal(NodeId to, QByteArrayView content, Time now)
{
    Session* session = find(m_inUse.value(to), now);
    if (!session)
        return std::nullopt;
    ByteWriter datagram;
    datagram.u64(session->outgoing.id);
    datagram.u64(++session->lastSent);
    datagram.raw(content);
    return datagram.result() + session->outgoing.tagOf(session->lastSent, datagram.result());
}

std::optional<DatagramKeys::Opened> DatagramKeys::open(QByteArrayView datagram, Time now)
{
    if (datagram.size() < addedBytes)
        return std::nullopt;
    Session* session = find(DatagramSessionId{qFromBigEndian<quint64>(datagram.data())}, now);
    if (!session)
        return std::nullopt;
    const auto sequence = qFromBigEndian<quint64>(datagram.data() + sizeof(quint64));
    const QByteArrayView covered = datagram.chopped(tagBytes);
    const QByteArray tag = session->incoming.tagOf(sequence, covered);
    if (CRYPTO_memcmp(tag.constData(), datagram.last(tagBytes).data(), tagBytes) != 0 ||
        !session->received.accept(sequence))
        return std::nullopt;
    return Opened{session->member, covered.sliced(sealHeadBytes)};
}

} // namespace ringmaster
