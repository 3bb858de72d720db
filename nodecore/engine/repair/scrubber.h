// SPDX-License-Identifier: GPL-3.0-or-later
// Reads all of this node's data from disk, again and again, and verifies the checksums, so that damage is
// found while other replicas still have sound copies.
//
// A pass reads slot by slot, then the hints, in short steps spread evenly over its duration. The position is
// saved now and then, and a restarted node continues there. RecordMender::inspect() and HintStore handle the
// damage.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/repair/pacing.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/replica.h"

namespace ringmaster {

class Scrubber {
public:
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Store& store;
        Replica& replica;
        HintStore& hints;
        Pacing pacing = {};
        // Hash trees do not see the index by key, so only this pass finds a lost row.
        std::function<void(const ObjectRecord&)> inspectIndex = [](const ObjectRecord&) {};
        std::function<void(StoreReader&, const ObjectRecord&)> rehearseIndex = [](StoreReader&,
                                                                                  const ObjectRecord&) {};
    };
    struct Progress {
        bool isRunning = false;
        bool isUrgent = false;  // runs as fast as clients allow instead of evenly
        int slot = 0;           // the next slot, 0 to slotCount
        quint64 objects = 0;    // read in this pass
        quint64 passes = 0;     // completed since the node started
        quint64 unreadable = 0; // read errors since the node started
        std::optional<WallTime> lastEnded;
    };

    // passDuration: time for one pass; 0: only passes started by runNow().
    Scrubber(Ports ports, Duration passDuration);

    void start();
    // Starts an urgent pass at the first slot. Progress::passes grows by one when it ends.
    void runNow();
    Progress progress() const { return m_progress; }

private:
    // What a step may still read before clients get their turn.
    struct Budget {
        int scans = 32;
        int records = 256;
        qsizetype bytes = 512 * 1024;

        bool isSpent() const { return scans <= 0 || records <= 0 || bytes <= 0; }
    };

    static constexpr int slotsPerSave = 1024;
    void begin(int slot);
    void continueAt(MonoTime when);
    quint64 findings() const;
    void rehearseStep(StoreReader& reader) const;
    void nextStep();
    bool readNextRecords(Budget& budget);
    void readHints();
    MonoTime dueTime(int slot) const;
    MonoTime afterRest(MonoTime began) const;
    void savePosition();
    void endPass();

    Ports m_ports;
    Preloader m_preloader{m_ports.store};
    Duration m_passDuration;
    Progress m_progress;
    MonoTime m_began{}; // when the pass began, or would have begun if it was continued
    std::optional<ObjectCursor> m_cursor;
    std::optional<HintStore::HintNumber> m_hint; // the last hint read; nullopt: still reading objects
    int m_savedSlot = 0;
    TimerId m_timer;
};

} // namespace ringmaster
