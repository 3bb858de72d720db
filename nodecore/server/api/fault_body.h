// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the body of POST /api/v1/faults, which changes the injected faults. Strict: an unknown field, or a
// value of the wrong type or out of range, is an error that names the field, and nothing is changed.
//
//     {"clear": true,
//      "links": [{"peer": "n2", "delay_ms": 100, "loss": 0.1, "cut": "out", "udp_cut": "in"}],
//      "disk": {"slow_ms": 50, "full": true},
//      "pause_ms": 3000, "clock_jump_ms": -60000}
//
// Faults that are not mentioned remain unchanged.
#pragma once

#include "nodecore/base/env/faulty_transport.h"
#include "nodecore/base/result.h"
#include "nodecore/engine/storage/faulty_store.h"

#include <QByteArray>
#include <QString>

#include <chrono>
#include <optional>
#include <vector>

namespace ringmaster {

struct FaultBody {
    static constexpr qsizetype maxBytes = 64 * 1024;
    static constexpr qsizetype maxLinks = 1000;
    static constexpr std::chrono::milliseconds maxDelay{60'000}; // for links and disks
    static constexpr std::chrono::milliseconds maxPause{60'000};
    static constexpr std::chrono::milliseconds maxClockJump{std::chrono::hours(24 * 3650)};

    struct Link {
        QString peer; // a member's name or id; each member at most once
        std::optional<Duration> delay;
        std::optional<double> loss;
        std::optional<bool> cutOut; // either both are set or none
        std::optional<bool> cutIn;
        std::optional<bool> datagramsCutOut; // either both are set or none
        std::optional<bool> datagramsCutIn;

        LinkFault changed(LinkFault from) const;
    };

    bool clear = false; // remove all faults first
    std::vector<Link> links;
    std::optional<Duration> diskSlow;
    std::optional<bool> diskFull;
    std::optional<std::chrono::milliseconds> pause;
    std::optional<std::chrono::milliseconds> clockJump;

    DiskFault changed(DiskFault from) const;
};

// Returns Malformed or TooLarge if the body is invalid.
[[nodiscard]] Result<FaultBody> parseFaultBody(const QByteArray& json);

} // namespace ringmaster
