// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/reach/link_record.h"

namespace ringmaster {

namespace {

constexpr Duration leastBetween = std::chrono::milliseconds(20);
// The answer to a later question shows what was lost.
constexpr Duration askAgainAfter = std::chrono::seconds(1);
constexpr Duration lostAfter = std::chrono::seconds(60); // longer than any delay that can be injected

// Question numbers wrap around.
bool isEarlier(quint32 one, quint32 other)
{
    return static_cast<qint32>(one - other) < 0;
}

} // namespace

void LinkRecord::asked(quint32 question, MonoTime now)
{
    m_lastAsked = now;
    if (!m_underWay || now - m_underWay->askedAt > lostAfter)
        m_underWay = Question{question, now};
}

std::optional<Duration> LinkRecord::answered(quint32 question, MonoTime now)
{
    if (!m_underWay || isEarlier(question, m_underWay->number))
        return std::nullopt;
    if (!m_roundTrip)
        m_problem.reset(); // the peer had not started yet
    const Question measured = *m_underWay;
    m_underWay.reset();
    if (question != measured.number)
        return std::nullopt;
    m_roundTrip = RoundTrip{now - measured.askedAt, now, m_roundTrip ? m_roundTrip->number + 1 : 1};
    return m_roundTrip->took;
}

bool LinkRecord::isWorthAsking(MonoTime now) const
{
    return !m_lastAsked || now - *m_lastAsked >= (m_underWay ? askAgainAfter : leastBetween);
}

} // namespace ringmaster
