// SPDX-License-Identifier: GPL-3.0-or-later
// The values that pass from the findings to a webhook.
#pragma once

#include "nodecore/protocol/health/finding.h"

#include <cstdint>

namespace ringmaster {

// One subject of a finding. So the alert for a dead server goes on unchanged when a second server dies.
struct Alert {
    Finding finding;      // as it was last seen, with the gravest severity so far
    QString subject = {}; // empty: the whole cluster
    bool isOwn = false;   // this node has led since the alert began, so it sends the end even as a follower
    friend bool operator==(const Alert&, const Alert&) = default;
};

enum class AlertTurn : std::uint8_t { Began, Worsened, Ended };

struct AlertEvent {
    AlertTurn turn = AlertTurn::Began;
    Alert alert;
    QDateTime time = {}; // UTC
    friend bool operator==(const AlertEvent&, const AlertEvent&) = default;
};

} // namespace ringmaster
