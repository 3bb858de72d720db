// SPDX-License-Identifier: GPL-3.0-or-later
// Counts and logs damaged versions that this node holds or has received.
//
// A damaged record is a copy on this node that must not be given to anybody; see SiblingSet::decodeForRepair.
// It is listed until an undamaged copy has replaced it.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/types.h"
#include "nodecore/engine/version/sibling_set.h"

#include <functional>
#include <map>

namespace ringmaster {

class IntegrityLog {
public:
    // Maximum number of damaged records remembered by key. Others are found again after some of these are
    // repaired.
    static constexpr size_t mostRemembered = 10'000;

    struct Counters {
        quint64 damagedRecords = 0;  // found in this node's data, each counted once until it is repaired
        quint64 repairedRecords = 0; // subset of damagedRecords
        quint64 damagedHints = 0;    // dropped, except for their sound parts
        quint64 damagedReceived = 0; // refused sets from peers
        quint64 contradictions = 0;  // two contents with the same dot; see SiblingSet::merge
        quint64 renewed = 0;         // records that got checksums on this node
    };
    struct Damaged {
        Slot slot;
        Soundness how = Soundness::Damaged;
        ActorId actor; // this node's actor when the damage was found
        // All other replicas have answered, and none of them has a sound copy of the damaged part.
        bool isBeyondRepair = false;
    };

    // Receives a line for the log.
    void onWarning(std::function<void(const QString&)> warn) { m_onWarning = std::move(warn); }
    // Called when a damaged record or hint is found. The call comes from within a read, so do not act at
    // once.
    void onDamage(std::function<void()> tell) { m_onDamage = std::move(tell); }
    // The same for each damaged record, once until it is repaired.
    void onDamagedKey(std::function<void(const Key&)> tell) { m_onDamagedKey = std::move(tell); }

    void foundDamaged(const Key& key, const Damaged& what);
    void foundRepaired(const Key& key);
    void foundDamagedHint(const QString& what);
    // where: for example "n2 sent" or "read as a reply"; for the log.
    void foundDamagedMessage(const Key& key, const QString& where);
    void foundContradictions(const Key& key, const std::vector<Dot>& dots);
    void foundUnchecked() { ++m_counters.renewed; }
    void beyondRepair(const Key& key);

    const Counters& counters() const { return m_counters; }
    const std::map<Key, Damaged>& damaged() const { return m_damaged; }
    const Damaged* find(const Key& key) const;

private:
    void warn(const QString& line) const;

    Counters m_counters;
    std::map<Key, Damaged> m_damaged;
    std::function<void(const QString&)> m_onWarning;
    std::function<void()> m_onDamage;
    std::function<void(const Key&)> m_onDamagedKey;
};

} // namespace ringmaster
