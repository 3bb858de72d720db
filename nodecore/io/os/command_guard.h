// SPDX-License-Identifier: GPL-3.0-or-later
// The process between a GuardedCommand and its command. It adopts the command's orphans, so no descendant
// escapes it. It has its own session and name, and blocks all signals, so it outlives whatever ends or stops
// its owner.
//
// The guard is a fork of a process that may have threads, so it calls nothing that takes a lock of Qt.
#pragma once

#include "nodecore/io/os/boot_time.h"

namespace ringmaster::command_guard {

// When all processes of the command get SIGTERM, and SIGKILL. After SIGTERM, a deadline can only come closer.
struct Deadlines {
    BootTime terminate{};
    BootTime kill{};
};

// A packet from the owner.
struct Order {
    int signal = 0; // for the command's first process; 0: the order sets the deadlines
    Deadlines deadlines = {};
};

// The only packet to the owner. All processes of the command have ended before it.
struct Outcome {
    int exitCode = 0;       // as a shell reports it: also 126, 127, or 128 and the number of a signal
    bool isStopped = false; // a deadline came before the command's end
};

struct Start {
    int socket = -1; // to the owner; when it closes, the command is stopped
    char* const* words = nullptr;
    char* const* environment = nullptr;
    Deadlines deadlines;
};

// Turns the calling process into a guard. REQUIRES: all signals are blocked.
[[noreturn]] void run(const Start& start);

// Signals all descendants of the calling process. Returns false if it could signal none that still runs.
bool signalDescendants(int signal);

} // namespace ringmaster::command_guard
