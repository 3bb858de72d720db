// SPDX-License-Identifier: GPL-3.0-or-later
// What a failed request lacked, and the sentences that tell a client. Pure.
#pragma once

#include "nodecore/engine/request/quorum_report.h"

#include <QString>

namespace ringmaster {

class PeerDirectory;

enum class Shortage : quint8 {
    None,      // the request has failed for another reason, such as its condition
    Replicas,  // fewer than R or W copies have answered
    Primaries, // fewer than PR or PW primaries have answered
    Proof,     // a read has found no value, and fewer than R primaries have answered
    Others,    // the quorum has answered, but the request also needs the other primaries
};

// "2 of 3 replicas had to answer; 1 did (n1). n2 is unreachable." Names each answer that does not count.
QString describeShortage(Shortage shortage, const QuorumReport& report, const PeerDirectory& peers);

// A trace keeps only the message of an error. Returns the shortage that describeShortage() has put into it.
Shortage shortageIn(const QString& message);

} // namespace ringmaster
