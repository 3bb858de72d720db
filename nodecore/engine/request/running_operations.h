// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinator: the templates that pass events to its running operations. Only for its source files.
#pragma once

#include "nodecore/engine/request/coordinator.h"

#include <algorithm>

namespace ringmaster {

// All events go through here, so that an operation is erased as soon as it has finished.
template <class Operation, class Event>
bool Coordinator::feed(Table<Operation>& table, wire::RequestId id, Event event)
{
    const auto found = table.find(id);
    if (found == table.end())
        return false;
    // The event may call a client's callback, which may start other requests. That may rehash the table, but
    // references to its elements stay valid.
    Running<Operation>& running = found->second;
    if constexpr (requires { running.operation.isOutdated(); }) {
        if (running.operation.isOutdated()) {
            m_timers.cancel(running.deadline);
            m_timers.cancel(running.hedge);
            Running<Operation> outdated = std::move(running);
            table.erase(found);
            beginAnew(std::move(outdated));
            return true;
        }
    }
    event(running.operation);
    if (!running.operation.finished()) {
        if constexpr (requires { running.operation.isAnswered(); }) {
            if (running.permit.isLarge() && running.operation.isAnswered() &&
                !std::exchange(running.isDeadlineShortened, true)) {
                const MonoTime soon = m_ports.clock.now() + lateReplyGrace;
                m_timers.cancel(running.deadline);
                running.deadline =
                    startDeadline(table, id, std::min(soon, running.operation.time().deadline));
            }
        }
        return true;
    }
    if constexpr (std::is_same_v<Operation, ReadOperation>)
        m_readRepairs += static_cast<quint64>(running.operation.repaired());
    m_timers.cancel(running.deadline);
    m_timers.cancel(running.hedge);
    table.erase(id);
    return true;
}

template <class Operation, class Reply>
bool Coordinator::feedReply(Table<Operation>& table, NodeId from, const Reply& reply)
{
    bool isAwaited = false;
    const bool isUnderWay = feed(table, reply.to.id, [&](Operation& running) {
        isAwaited = running.replied(from, reply);
        if (!isAwaited)
            m_ids.droppedAsMismatched();
    });
    if (!isUnderWay)
        m_ids.droppedAsUnknown(reply.to.id);
    return isAwaited;
}

template <class Operation>
void Coordinator::feedReadReply(Table<Operation>& table, NodeId from, const wire::ReadReply& reply)
{
    if (!feedReply(table, from, reply))
        return;
    const auto found = table.find(reply.to.id);
    if (found == table.end() || m_largeReads.grow(found->second.permit, reply.set.size()))
        return;
    feed(table, reply.to.id, [](Operation& running) {
        running.giveUp(tooManyLargeRequests(QStringLiteral("Nothing was read.")));
    });
}

template <class Operation>
TimerId Coordinator::startDeadline(Table<Operation>& table, wire::RequestId id, MonoTime due)
{
    return m_timers.startAt(
        due, [this, &table, id] { feed(table, id, [](Operation& running) { running.deadlineReached(); }); });
}

template <class Operation>
Coordinator::Running<Operation>& Coordinator::track(Table<Operation>& table, wire::RequestId id,
                                                    Operation operation, MonoTime deadline,
                                                    LargeRequests::Permit permit)
{
    const TimerId timer = startDeadline(table, id, deadline);
    return table.emplace(id, Running<Operation>{std::move(operation), timer, {}, std::move(permit)})
        .first->second;
}

template <class Operation, class Event>
void Coordinator::feedAll(Table<Operation>& table, Event event)
{
    std::vector<wire::RequestId> ids;
    ids.reserve(table.size());
    for (const auto& [id, running] : table)
        ids.push_back(id);
    std::sort(ids.begin(), ids.end()); // the same order in every run
    for (const wire::RequestId id : ids)
        feed(table, id, event);
}

} // namespace ringmaster
