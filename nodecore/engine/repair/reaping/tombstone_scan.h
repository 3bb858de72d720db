// SPDX-License-Identifier: GPL-3.0-or-later
// Passes over the slots that this node leads, again and again, and offers the tombstones that are due. It
// remembers no key.
//
// The scan reads from a budget of records. Time adds a little to the budget, and each reaped tombstone adds
// more. So the scan is cheap while it achieves nothing, and takes no rest while many records are due.
// After a pass it sleeps until a tombstone can be due.
#pragma once

#include "nodecore/base/env/timers.h"
#include "nodecore/engine/repair/backlog.h"
#include "nodecore/engine/repair/reaping/tombstone_ages.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/step_size.h"

#include <functional>

namespace ringmaster {

class TombstoneScan {
public:
    // All must outlive the scan.
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Store& store;
        const TombstoneAges& ages;
        const PeerDirectory& peers;
    };
    struct Callbacks {
        // Returns true if it takes the tombstone. Each pass offers a tombstone again until it is gone.
        std::function<bool(const ObjectRecord&, MonoTime due)> offer;
        // Called between steps, and repeated until it returns true: there is room for the offers of a step.
        std::function<bool()> makeRoom;
        // No offer follows for a while.
        std::function<void()> resting;
    };

    TombstoneScan(Ports ports, Callbacks callbacks);

    void start();
    void noteReaped(size_t tombstones);
    // Stops the offers until a rest has ended, because nothing can be reaped now.
    void onlyCountUntilRest() { m_isOffering = false; }

    // The tombstones that this node leads, as of the last rest; and the due ones, as of the latest pass.
    quint64 tombstones() const;
    Backlog backlog() const;

private:
    void endRest();
    quint64 leadership() const;
    void countLedTombstones();
    void addToBudget(qint64 records);
    void loadAndStep();
    void stepWhenThereIsRoom();
    SlotScans nextScans() const;
    // Returns false at the end of a pass.
    bool step();
    bool isScanned(Slot slot) const;
    void examine(const ObjectRecord& record);
    quint64 heldTombstones() const;

    Ports m_ports;
    Callbacks m_callbacks;
    Preloader m_preloader{m_ports.store};
    StepSize m_stepSize;
    ObjectCursor m_next;
    qint64 m_budget = 0; // records; a step may overdraw it
    bool m_isOffering = true;
    std::optional<MonoTime> m_firstDue; // of all tombstones, as far as the running pass knows
    MonoTime m_sleepsUntil;
    quint64 m_leadership = 0;
    quint64 m_countedAt = 0; // the hash of the store
    quint64 m_led = 0;
    BacklogMeter m_due;
};

} // namespace ringmaster
