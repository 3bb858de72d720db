// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/state_exchange.h"

namespace ringmaster {

void StateExchange::sendToAll()
{
    for (const NodeId peer : m_watch.linked())
        sendTo(peer);
}

void StateExchange::askAll()
{
    for (const NodeId peer : m_watch.linked())
        ask(peer);
}

void StateExchange::answer(NodeId peer, const wire::RingState& question)
{
    send(peer, false, MonoTime{Duration{static_cast<Duration::rep>(question.asked)}});
}

// question: the time, by the peer's clock, at which it sent the question that this message answers. If the
// message is lost, Membership soon sends another one.
void StateExchange::send(NodeId to, bool wantsReply, std::optional<MonoTime> question)
{
    m_lastReport = m_picture.change().own();
    if (m_records.isCancellingRemoval())
        m_lastReport.caughtUp = 0;
    if (!m_records.settingsAreStored())
        m_lastReport = {};
    const MonoTime now = m_clock.now();
    const auto stampOf = [](MonoTime when) { return static_cast<quint64>(when.sinceStart.count()); };
    AbsenceWatch& absences = m_absences.watch();
    wire::RingState state{.membersDigest = m_tables.digest(),
                          .change = m_lastReport.change,
                          .caughtUp = m_lastReport.caughtUp,
                          .wantsReply = wantsReply,
                          .asked = wantsReply ? stampOf(now) : 0,
                          .answers = question ? stampOf(*question) : 0,
                          .grantsLease = question && absences.mayGrantLease(to, now),
                          .removeAfterMs = static_cast<quint32>(
                              std::chrono::ceil<std::chrono::milliseconds>(absences.removeAfter()).count()),
                          .absent =
                              absences.ownReport(m_picture.unreachableMembers(), question.has_value(), now)};
    state.store = m_stores.ownStore();
    (void)m_transport.send(to, wire::encode(state));
}

} // namespace ringmaster
