// SPDX-License-Identifier: GPL-3.0-or-later
// What a request would have answered under other rules, judged by the engine's own arithmetic (QuorumTally)
// over the replies that were recorded. Nothing is sent.
#pragma once

#include "nodecore/client/timeline/timeline.h"

namespace ringmaster {

struct QuorumRules {
    int quorum = 0;      // R or W
    bool sloppy = true;  // fallbacks count
    QStringList without; // nodes that do not answer
    friend bool operator==(const QuorumRules&, const QuorumRules&) = default;
};

struct Redecision {
    enum class Verdict {
        Answered,
        AnsweredOld, // a read would have missed a version that another replica had
        Refused,
        Unknown, // the recorded replies do not tell; see why
    };
    Verdict verdict = Verdict::Unknown;
    double ms = 0;  // until the answer or the refusal; 0 if it was not measured
    QStringList by; // whose replies count
    QString why;    // a sentence
};

// Tells how many nodes the request has left unasked. They might have answered under other rules.
struct RingSize {
    int members = 0;
    int replicas = 0;
};

Redecision redecide(const Timeline& timeline, const QuorumRules& rules, RingSize ring = {});

} // namespace ringmaster
