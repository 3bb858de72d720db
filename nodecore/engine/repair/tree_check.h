// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the store's slot summaries after an unclean stop, before anti-entropy builds hash trees from them. A
// wrong summary would make different replicas look equal, or equal replicas look different for ever.
//
// Recounts the objects of every slot, in short steps so that requests are served in between. A record that
// was damaged since it was written does not make the summary wrong: it is reported, and only the counts of
// its slot are compared.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/store.h"

#include <functional>
#include <map>

namespace ringmaster {

class TreeCheck {
public:
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Store& store;
        std::function<void(const ObjectRecord&)> onDamagedRecord = {};
    };
    // passed: called when all summaries are right. damaged: called with a description of the first wrong one.
    TreeCheck(Ports ports, std::function<void()> passed, std::function<void(const QString&)> damaged);

    // Calls passed at once if the store was stopped cleanly.
    void start();
    bool hasPassed() const { return m_hasPassed; }

private:
    struct Counted {
        SlotSummary summary;
        std::vector<ObjectRecord> damaged;
    };
    using Counts = std::map<Slot, Counted>;
    static void count(Counts& counts, const ObjectPage& page);
    void checkAfter(Duration pause);
    void checkNextSlots();
    // Counts the objects of some thousand records, in whole slots from m_nextSlot on. Returns the last of
    // these slots.
    Result<Slot> readNextSlots(StoreReader& reader, const std::function<void(const ObjectPage&)>& take) const;
    bool compare(const Counts& counts, Slot last);

    Ports m_ports;
    Preloader m_preloader{m_ports.store};
    std::function<void()> m_passed;
    std::function<void(const QString&)> m_damaged;
    int m_nextSlot = 0;
    bool m_hasPassed = false;
};

} // namespace ringmaster
