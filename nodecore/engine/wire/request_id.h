// SPDX-License-Identifier: GPL-3.0-or-later
// Ids of requests between nodes.
//
// An id never repeats, not even after a restart, because its first half is drawn at random when the process
// starts. So a reply to a request of an earlier process of this node cannot be mistaken for a reply to a
// current one.
#pragma once

#include "nodecore/base/env/random.h"
#include "nodecore/base/mutant.h"

#include <QString>

#include <compare>
#include <functional>

namespace ringmaster::wire {

class RequestId {
public:
    // Names no request. A message with this id gets no reply.
    constexpr RequestId() = default;
    // An id received from a peer. New ids come only from RequestIds.
    static constexpr RequestId received(quint64 process, quint64 number) { return {process, number}; }

    constexpr quint64 process() const { return m_process; }
    // Ascending within one process.
    constexpr quint64 number() const { return m_number; }
    constexpr bool isNone() const { return m_number == 0; }
    QString toString() const { return QStringLiteral("%1:%2").arg(m_process, 0, 16).arg(m_number); }

    // Within one process, the order in which the ids were created. Meaningless between processes.
    friend constexpr auto operator<=>(const RequestId&, const RequestId&) = default;

private:
    friend class RequestIds;
    constexpr RequestId(quint64 process, quint64 number)
        : m_process(process)
        , m_number(number)
    {}

    quint64 m_process = 0;
    quint64 m_number = 0;
};

// Identifies the request that a reply answers: the request's id and, as a second check, a hash of its subject
// (subjectOf in message.h). A reply counts only if both match a request that waits for the replying node.
struct ReplyTo {
    RequestId id;
    quint64 subject = 0;
    friend bool operator==(const ReplyTo&, const ReplyTo&) = default;
};

// Replies that were ignored since the node started.
struct DroppedReplies {
    quint64 foreign = 0;    // to a request of an earlier process of this node
    quint64 late = 0;       // to a request of this process that has ended
    quint64 mismatched = 0; // to a running request, but from another node or with another subject
};

// Creates the ids for all requests of a node, and counts ignored replies. One object per node, shared by all
// rooms.
//
// Not thread-safe.
class RequestIds {
public:
    explicit RequestIds(Random& random)
        : m_process(isMutant(Mutant::RepeatRequestIds) ? 0 : random.next())
    {}
    RequestIds(const RequestIds&) = delete;
    RequestIds& operator=(const RequestIds&) = delete;

    RequestId next() { return {m_process, ++m_last}; }
    quint64 process() const { return m_process; } // random; differs between the starts of a node
    // Returns true if this process has created the id.
    bool isOwn(const RequestId& id) const { return id.process() == m_process && !id.isNone(); }

    void droppedAsUnknown(const RequestId& id) { ++(isOwn(id) ? m_dropped.late : m_dropped.foreign); }
    void droppedAsMismatched() { ++m_dropped.mismatched; }
    const DroppedReplies& dropped() const { return m_dropped; }

private:
    quint64 m_process;
    quint64 m_last = 0;
    DroppedReplies m_dropped;
};

} // namespace ringmaster::wire

template <>
struct std::hash<ringmaster::wire::RequestId> {
    // The numbers suffice, because all ids in a table belong to one process.
    size_t operator()(const ringmaster::wire::RequestId& id) const noexcept
    {
        return std::hash<quint64>()(id.number());
    }
};
