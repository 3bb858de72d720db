// SPDX-License-Identifier: GPL-3.0-or-later
// Holds the requests of clients until the records of their keys are in memory. Requests for one key begin in
// the order in which they came; other keys do not wait for them.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/storage/store.h"

#include <functional>
#include <list>
#include <map>
#include <memory>

namespace ringmaster {

class KeyGate {
public:
    enum class Access : quint8 { Read, Write };
    // All must outlive the gate.
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Store& store;
    };
    using Rehearse = std::function<void(StoreReader&, const Key&, Access)>;
    // left: the rest of the request's timeout. If there is none, the request must fail without reading.
    using Begin = std::function<void(Duration left)>;

    KeyGate(Ports ports, Rehearse rehearse);

    // True if a request can begin at once.
    bool isOpen(const Key& key, Access access) const;
    // Calls begin once, at the latest after the timeout.
    void wait(const Key& key, Access access, Duration timeout, Begin begin);

private:
    struct Waiter {
        Begin begin;
        MonoTime deadline;
        TimerId timer = {};
        bool isLoaded = false;
    };

    void release(const Key& key, const Waiter* waiter);
    void releaseLoaded(const Key& key);

    Ports m_ports;
    Rehearse m_rehearse;
    std::map<Key, std::list<std::shared_ptr<Waiter>>> m_waiting; // no list is empty
};

} // namespace ringmaster
