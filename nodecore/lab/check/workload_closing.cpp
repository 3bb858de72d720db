// SPDX-License-Identifier: GPL-3.0-or-later
// Workload: final reads, the deletes between them, and the retirement of keys.
#include "nodecore/lab/check/workload.h"

namespace ringmaster::check {

using history::Operation;
using history::OpKind;

namespace {

constexpr std::chrono::milliseconds pauseAfterFailedClosing{100};

} // namespace

std::optional<Request> Workload::nextClosing(int client, const QString& node, MonoTime now)
{
    if (m_resting.empty())
        return std::nullopt;
    const quint64 number = m_resting.front();
    LiveKey& key = m_keys.at(number);
    const bool isCrowded = m_resting.size() > maxRestingKeys / 2;
    if (m_phase == Phase::Running && (now < m_noClosingBefore || (now < key.restsUntil && !isCrowded)))
        return std::nullopt;
    m_resting.pop_front();
    Operation operation = closingOperation(key);
    operation.client = client;
    operation.began.time = now;
    const Session session = std::exchange(key.toDelete, std::nullopt).value_or(Session());
    return begin(number, std::move(operation), session, node);
}

Operation Workload::closingOperation(const LiveKey& key) const
{
    Operation operation;
    if (key.toDelete) {
        operation.kind = OpKind::Delete;
        operation.basedOn = key.toDelete->answer;
    }
    operation.isFinal = !key.toDelete;
    operation.primaries = operation.quorum = operation.isFinal ? m_replicas : m_replicas / 2 + 1;
    return operation;
}

// session: the answer to the final read or the delete that has just ended.
void Workload::afterClosing(quint64 number, const Session& session, MonoTime now)
{
    LiveKey& key = m_keys.at(number);
    const Operation& last = key.record.operations().back();
    if (!last.isFinal || key.isSuspect)
        return rest(number, now + restTime);
    if (last.isAbsent())
        return retire(number);
    key.toDelete = session;
    key.restsUntil = now;
    m_resting.push_front(number);
}

void Workload::closingFailed(quint64 number, MonoTime now)
{
    if (m_phase == Phase::WindingDown)
        m_phase = Phase::GivingUp;
    m_noClosingBefore = now + pauseAfterFailedClosing;
    rest(number, now);
}

void Workload::rest(quint64 number, MonoTime until)
{
    LiveKey& key = m_keys.at(number);
    key.isActive = false;
    key.sessions = {};
    key.restsUntil = until;
    if (key.record.operations().size() >= operationsPerKey + maxClosingOperations && !key.isSuspect)
        return abandon(number);
    m_resting.push_back(number);
}

void Workload::retire(quint64 number)
{
    const KeyRecord& record = m_keys.at(number).record;
    if (record.continuity() == Continuity::Steady) {
        ++m_counts.verifiedKeys;
        m_counts.of(Promise::NoWriteLost) +=
            std::ranges::count_if(record.operations(), [](const Operation& operation) {
                return operation.kind == OpKind::Write && operation.answered();
            });
    } else {
        ++m_counts.unverifiedKeys;
    }
    m_keys.erase(number);
}

void Workload::abandon(quint64 number)
{
    ++m_counts.unverifiedKeys;
    m_abandoned.append(m_keys.at(number).record.key());
    m_keys.erase(number);
}

// Gives up the resting keys for which there is no room or no hope. Suspects must stay until decide().
void Workload::settle()
{
    const size_t room = m_phase == Phase::GivingUp ? 0 : maxRestingKeys;
    while (!m_hasSuspects && m_resting.size() > room) {
        abandon(m_resting.front());
        m_resting.pop_front();
    }
}

void Workload::windDown()
{
    if (m_phase != Phase::Running)
        return;
    m_phase = Phase::WindingDown;
    for (const quint64 number : std::exchange(m_active, {})) {
        if (m_keys.at(number).record.operations().empty())
            m_keys.erase(number);
        else if (m_keys.at(number).running == 0)
            rest(number, {});
    }
}

} // namespace ringmaster::check
