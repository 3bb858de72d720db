// SPDX-License-Identifier: GPL-3.0-or-later
// The tunable parameters of SwimDetector, and values derived from them.
//
// n is the number of members, including this one. The defaults are for a LAN; use swimForOneMachine() if all
// nodes run on one machine.
#pragma once

#include "nodecore/base/types.h"

namespace ringmaster {

struct SwimRules {
    // One member is probed in each interval T. A dead member is first suspected after T·e/(e-1) on average,
    // whatever the size of the cluster. Total traffic is about 4 datagrams per node and interval. Shorter:
    // faster detection, more traffic.
    Duration probeInterval = std::chrono::milliseconds(500);

    // How long to wait for an answer before other members are asked to probe too. Must be well below the
    // interval, whose rest is left for the indirect probes, and above the longest usual round trip. Shorter:
    // fewer suspicions because of lost datagrams, since more time is left for indirect probes; more datagrams
    // if members are slow.
    Duration probeTimeout = std::chrono::milliseconds(250);

    // Number of members that are asked to probe. If a fraction p of the datagrams is lost, a living member
    // fails a probe with probability (1-(1-p)²)·(1-(1-p)⁴)^k: 0.0006 for p = 5 % and k = 3. More: fewer false
    // suspicions, more datagrams when a member is really gone.
    int indirectProbes = 3;

    // Number of successive failed probes before other members hear of a suspicion. The prober itself suspects
    // the member after the first one; each further probe goes to the member twice, and to 2k others. So a
    // living member is reported as suspect with probability f·g^(tries-1), where f is the probability above
    // and g = (1-(1-p)²)²·(1-(1-p)⁴)^2k: 10⁻¹⁶ at 5 % loss, 2·10⁻⁶ at 20 %. More: less gossip on a lossy
    // network; others learn of a real death that many intervals later.
    int probeTries = 3;

    // Minimum duration of a suspicion: factor · max(1, log10 n) · T. In this time the member must learn of
    // it, and its refutation must arrive. Larger: fewer false deaths; real deaths are reported later.
    int suspicionFactor = 5;

    // Factor by which a suspicion without confirmations lasts longer; see suspicionTime(). Larger: a slow
    // observer does less harm; a death that only one member notices is reported later.
    int suspicionStretch = 6;

    // Each update is sent ceil(factor · ln(n+1)) times. Larger: updates reach all members more reliably;
    // longer datagrams after each change.
    double retransmitFactor = 4;

    // Maximum of the health multiplier, whose minimum is 1. A node that considers itself slow waits this many
    // times longer for answers. Larger: a starved node accuses fewer members, but also notices real deaths
    // later.
    int maxHealthMultiplier = 9;

    // One in this many probes goes to a member that is down, so that two separated parts of a cluster find
    // each other again. Smaller: they do so sooner; a cluster with dead members notices new deaths later.
    int probesPerDownProbe = 5;
};

// For up to 10 nodes on one machine: a killed member is suspected within 1 s, and reported as down by all
// within 3 s.
SwimRules swimForOneMachine();

// The duration of a suspicion. It starts with the maximum and shrinks with each confirmation: max -
// (max-min)·log(c+1)/log(k+1) after c of k confirmations (Lifeguard, section IV-B).
struct SuspicionTime {
    Duration least{0};
    Duration most{0};
    // Number of confirmations by other members that reduce it to `least`; 0: it starts with `least`.
    int wanted = 0;

    Duration after(int confirmations) const;
};
SuspicionTime suspicionTime(const SwimRules& rules, int members);

// Returns how often each member sends an update that it receives.
int retransmitLimit(const SwimRules& rules, int members);

} // namespace ringmaster
