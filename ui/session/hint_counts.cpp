// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/hint_counts.h"

#include <algorithm>

namespace ringmaster {
namespace {

constexpr std::chrono::seconds whileHintsAreLikely{3};
constexpr std::chrono::seconds otherwise{30};

} // namespace

HintCounts::HintCounts(ClusterSource& source, QObject* parent)
    : QObject(parent)
    , m_source(source)
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &HintCounts::askIfDue);
    m_next.start(whileHintsAreLikely);
}

qint64 HintCounts::owedTo(const QString& member) const
{
    qint64 hints = 0;
    for (const auto& owed : m_kept)
        hints += owed.value(member);
    return hints;
}

void HintCounts::askAll()
{
    m_askAnyway.setRemainingTime(otherwise);
    QStringList members;
    m_toAsk.clear();
    for (const MemberSnapshot& member : m_source.snapshot().members) {
        members.append(member.name);
        if (member.reachable)
            m_toAsk.append(member.name);
    }
    m_kept.removeIf([&](const auto& kept) { return !members.contains(kept.key()); });
    askNext();
}

void HintCounts::askNext()
{
    if (m_toAsk.isEmpty())
        return m_next.start();
    const QString member = m_toAsk.takeFirst();
    m_source.clientOf(member).hints(this, [this, member](const ClientResult<ClientHints>& hints) {
        if (hints) {
            QHash<QString, qint64> owed;
            for (const ClientHints::Owed& each : hints->owed)
                owed.insert(each.to, each.hints);
            m_kept.insert(member, owed);
        }
        askNext();
    });
}

void HintCounts::askIfDue()
{
    const QList<MemberSnapshot>& members = m_source.snapshot().members;
    const bool areLikely =
        std::any_of(members.begin(), members.end(),
                    [](const MemberSnapshot& member) { return !member.reachable && !hasLeftRing(member); }) ||
        std::any_of(m_kept.begin(), m_kept.end(), [](const auto& owed) { return !owed.isEmpty(); });
    if (areLikely || m_askAnyway.hasExpired())
        askAll();
    else
        m_next.start();
}

} // namespace ringmaster
