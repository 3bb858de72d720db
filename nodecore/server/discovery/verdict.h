// SPDX-License-Identifier: GPL-3.0-or-later
// The one rule that judges a registry's listing: which addresses to dial, which entries to ignore, and
// whether this node founds the cluster. Pure. server/README.md explains why the rule is safe.
#pragma once

#include "nodecore/server/discovery/listing.h"

namespace ringmaster {

// What a node knows without the registry.
struct DiscoveryView {
    struct Peer {
        QString name;
        bool isReachable = false;
        bool isNew = false; // it waits for tokens, so it may found a cluster
    };

    RegistryEntry self;
    std::vector<Peer> peers = {}; // the other nodes of the member table, without former members
    // The addresses of Listing::addresses at which this node or a reachable peer has answered.
    QStringList answering = {};
    QByteArray ownMark = {}; // the founder mark that only this process writes
    int expected = 1;        // see DiscoveryOptions
    // Every listing for one TTL has led to Step::Listen or further, and the registry has not failed since.
    bool hasListened = false;
};

struct DiscoveryVerdict {
    static constexpr qsizetype maxSeeds = 64;

    enum class Step {
        Stay,   // the node knows a ring
        Wait,   // it must not found a cluster
        Listen, // it may found one if nothing else is listed for a TTL
        Claim,  // it tries to create the founder mark
        Found,  // it founds the cluster
    };

    Step step = Step::Wait;
    QString waitsFor = {};  // for Wait, Listen and Claim; completes "this node waits for"
    QStringList seeds = {}; // peer addresses to dial
    int ignored = 0;
    QString complaint = {}; // which entries are ignored and why; empty if none is
};

DiscoveryVerdict judgeListing(const Listing& listing, const DiscoveryView& view);

} // namespace ringmaster
