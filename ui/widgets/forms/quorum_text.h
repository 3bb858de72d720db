// SPDX-License-Identifier: GPL-3.0-or-later
// Describes in a few short lines how a request has reached its quorum, or why not.
#pragma once

#include "nodecore/client/node_client.h"

#include <QStringList>

namespace ringmaster {

struct QuorumText {
    QString headline;    // for example "W 2 of 2 in 2.8 ms"
    QStringList details; // for example "n1 1.1 ms · n2 2.8 ms", "n3 unreachable"
    friend bool operator==(const QuorumText&, const QuorumText&) = default;
};

// letter: W or R.
QuorumText quorumText(QChar letter, const ClientQuorum& quorum, double tookMs);
// Only the details, for a failed request.
QStringList quorumDetails(const ClientQuorum& quorum);

} // namespace ringmaster
