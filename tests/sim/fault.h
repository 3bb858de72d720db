// SPDX-License-Identifier: GPL-3.0-or-later
// The faults that the simulator injects.
#pragma once

#include "nodecore/base/types.h"

#include <QString>

#include <optional>
#include <vector>

namespace ringmaster::sim {

enum class FaultKind {
    Partition,    // no messages between the nodes in `side` and the others, except through the bridge
    OneWayCut,    // messages from node to other are lost
    Clog,         // messages from node to other are held back
    ResetLink,    // the link between node and other breaks and is dialled again; messages in flight are lost
    Pause,        // node is frozen
    Crash,        // node is killed, loses uncommitted writes, and restarts
    TornCrash,    // the same during a commit: some of the pending writes are durable
    LoseStore,    // node is killed and restarts with an empty disk
    RestoreStore, // node is killed and restarts with the state of its disk at the beginning of the fault
    ClockJump,    // node's wall clock jumps
    FullDisk,     // node's disk refuses writes
    SlowDisk,     // node's commits are slow, possibly slower than every timeout
    FailSync,     // a sync fails: node ends and restarts; the disk may hold the failed writes
    RotDisk,      // bits flip in some records on node's disk
    RollBack,     // node's machine is restored from a snapshot that was taken while node ran
    LosePower,    // node has a relaxed store and loses the writes acknowledged since its last sync
};
inline constexpr int faultKinds = 16;

// The node that a crash hits.
enum class Victim {
    Fixed,    // Fault::node
    Youngest, // the node that started last
    Busiest,  // the node with the most running requests
};

struct Fault {
    FaultKind kind = FaultKind::Crash;
    Duration begins{0}; // since the start of the clients
    Duration lasts{0};
    int node = 0;
    Victim victim = Victim::Fixed;
    int other = 0;
    std::vector<int> side = {};
    std::optional<int> bridge = {}; // can reach both sides
    std::chrono::milliseconds jump{0};
    Duration commitDelay{0}; // of a SlowDisk
    Duration notice{0};      // of a Crash: node announces its stop this long before, and ends released or not

    bool isCrash() const
    {
        return kind == FaultKind::Crash || kind == FaultKind::TornCrash || kind == FaultKind::FailSync;
    }
    // True if the fault has nothing to heal at its end.
    bool isMomentary() const
    {
        return kind == FaultKind::ResetLink || kind == FaultKind::ClockJump || kind == FaultKind::RotDisk;
    }
    // True if data that only this node's disk holds may be lost.
    bool losesStore() const
    {
        return kind == FaultKind::LoseStore || kind == FaultKind::RestoreStore ||
               kind == FaultKind::RollBack || kind == FaultKind::LosePower || kind == FaultKind::RotDisk;
    }
};

// "n1 paused".
QString effectOf(const Fault& fault);
// "n1 paused for 300 ms".
QString describe(const Fault& fault);

} // namespace ringmaster::sim
