// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/transfer_cause.h"

#include <QCoreApplication>

namespace ringmaster {

namespace {

// A node reports its transfers every second, so the first report may come after a short change has ended.
constexpr std::chrono::seconds causeOutlasts{3};

struct CauseText {
    Q_DECLARE_TR_FUNCTIONS(TransferCause)
};

QStringList namesWithRanges(const ClusterFacts& facts)
{
    QStringList names;
    for (const NodeRow& row : facts.nodes) {
        if (row.hasRanges)
            names.append(row.name);
    }
    return names;
}

} // namespace

QString TransferCause::causeIn(const ClusterFacts& facts) const
{
    const QString joins = CauseText::tr("%1 joins");
    const QString leaves = CauseText::tr("%1 leaves");
    for (const MemberSnapshot& member : facts.snapshot.members) {
        if (member.state == MemberState::Pending || member.state == MemberState::Leaving)
            return (member.state == MemberState::Pending ? joins : leaves).arg(member.name);
    }
    // A short change begins and ends between two looks.
    if (const QStringList now = namesWithRanges(facts); !m_withRanges.isEmpty() && now != m_withRanges) {
        for (const QString& name : now + m_withRanges) {
            if (!m_withRanges.contains(name) || !now.contains(name))
                return (now.contains(name) ? joins : leaves).arg(name);
        }
    }
    for (const MemberSnapshot& member : facts.snapshot.members) {
        if (member.reachable && member.isBeingFilled)
            return CauseText::tr("%1 is refilled").arg(member.name);
    }
    return {};
}

void TransferCause::follow(const ClusterFacts& facts, bool isCopying, Time now)
{
    if (now - m_lastSeen > causeOutlasts)
        m_cause.clear();
    const QString cause = causeIn(facts);
    if (!cause.isEmpty())
        m_cause = cause;
    if (!cause.isEmpty() || isCopying)
        m_lastSeen = now;
    if (!m_ringDigest.isEmpty() && m_ringDigest != facts.snapshot.ringDigest)
        noteChangingRing(now);
    m_ringDigest = facts.snapshot.ringDigest;
    m_withRanges = namesWithRanges(facts);
}

void TransferCause::noteChangingRing(Time now)
{
    if (m_cause.isEmpty())
        m_cause = CauseText::tr("Ranges move");
    m_lastSeen = now;
}

QString TransferCause::words() const
{
    return m_cause.isEmpty() ? CauseText::tr("Anti-entropy") : m_cause;
}

} // namespace ringmaster
