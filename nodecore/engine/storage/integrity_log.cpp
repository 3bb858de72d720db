// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/integrity_log.h"

#include "nodecore/engine/version/logged_key.h"

#include <QStringList>

namespace ringmaster {

void IntegrityLog::warn(const QString& line) const
{
    if (m_onWarning)
        m_onWarning(line);
}

const IntegrityLog::Damaged* IntegrityLog::find(const Key& key) const
{
    const auto found = m_damaged.find(key);
    return found == m_damaged.end() ? nullptr : &found->second;
}

void IntegrityLog::foundDamaged(const Key& key, const Damaged& what)
{
    const auto known = m_damaged.find(key);
    if (known != m_damaged.end()) {
        known->second.how = std::max(known->second.how, what.how);
        return;
    }
    if (m_onDamagedKey)
        m_onDamagedKey(key);
    if (m_damaged.size() >= mostRemembered)
        return;
    m_damaged.emplace(key, what);
    if (what.how != Soundness::Incomplete) { // an incomplete set was counted when its damage was found
        ++m_counters.damagedRecords;
        warn(QStringLiteral("this node's copy of the key \"%1\" (slot %2) is damaged. The copy is not used, "
                            "and is repaired from the other replicas. If this happens again, check this "
                            "machine's disk and memory")
                 .arg(loggedKey(key.bytes()))
                 .arg(what.slot.value));
    }
    if (m_onDamage)
        m_onDamage();
}

void IntegrityLog::foundRepaired(const Key& key)
{
    if (m_damaged.erase(key) == 0)
        return;
    ++m_counters.repairedRecords;
    warn(QStringLiteral("this node's copy of the key \"%1\" is repaired").arg(loggedKey(key.bytes())));
}

void IntegrityLog::foundDamagedHint(const QString& what)
{
    ++m_counters.damagedHints;
    warn(QStringLiteral("a hint on this node's disk is damaged (%1). Its sound versions are kept, the others "
                        "are dropped; replicas that have them send them to the others")
             .arg(what));
    if (m_onDamage)
        m_onDamage();
}

void IntegrityLog::foundDamagedMessage(const Key& key, const QString& where)
{
    ++m_counters.damagedReceived;
    warn(QStringLiteral(
             "received damaged versions of the key \"%1\" (%2): they were refused, and nothing was changed")
             .arg(loggedKey(key.bytes()), where));
}

void IntegrityLog::foundContradictions(const Key& key, const std::vector<Dot>& dots)
{
    if (dots.empty())
        return;
    m_counters.contradictions += dots.size();
    QStringList names;
    for (const Dot& dot : dots)
        names << QStringLiteral("%1:%2").arg(dot.actor.toString()).arg(dot.counter);
    warn(QStringLiteral("ALARM: the key \"%1\" has two different contents with the same dot (%2). One of "
                        "them is lost. Two stores have used the same actor: look for a data folder or a "
                        "machine that was copied or restored")
             .arg(loggedKey(key.bytes()), names.mid(0, 5).join(QLatin1String(", "))));
}

void IntegrityLog::beyondRepair(const Key& key)
{
    const auto known = m_damaged.find(key);
    if (known == m_damaged.end() || known->second.isBeyondRepair)
        return;
    known->second.isBeyondRepair = true;
    warn(QStringLiteral("no replica has a sound copy of some versions of the key \"%1\" that are damaged on "
                        "this node. This node does not return the key until it is written or deleted")
             .arg(loggedKey(key.bytes())));
}

} // namespace ringmaster
