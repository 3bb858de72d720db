// SPDX-License-Identifier: GPL-3.0-or-later
// A Store that wraps another one and can make its disk slow or full.
//
// Slow: callbacks are delayed, in order, after the wrapped store has run them; so acknowledgements are late,
// never early. Full: batches that store a value are refused with ReadOnly, in order, and not stored, as on a
// full disk. Reads and deletes continue.
//
// The owner calls timePassed() at nextDue(), which changes whenever the wrapped store runs a callback. The
// wrapped store must not run callbacks after this object is destroyed.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/engine/storage/forwarding_store.h"

#include <deque>

namespace ringmaster {

struct DiskFault {
    Duration slow{0};
    bool full = false;
    friend bool operator==(const DiskFault&, const DiskFault&) = default;
};

class FaultyStore final : public ForwardingStore {
public:
    // Both references must outlive this object.
    FaultyStore(Store& under, const Clock& clock);

    // Callbacks that are already delayed run no later than the new fault allows.
    void setFault(const DiskFault& fault);
    const DiskFault& fault() const { return m_fault; }

    void timePassed();
    std::optional<MonoTime> nextDue() const;

    void write(WriteBatch batch, WriteDone done) override;
    StoreHealth health() const override;

private:
    struct Held {
        MonoTime due;
        WriteDone done;
        Result<void> outcome;
    };

    void finish(WriteDone done, Result<void> outcome);

    const Clock& m_clock;
    DiskFault m_fault;
    std::deque<Held> m_held; // sorted by due time
    qsizetype m_watched = 0; // running writes whose callbacks pass through this object
};

} // namespace ringmaster
