// SPDX-License-Identifier: GPL-3.0-or-later
// Measures WhatIf for 5 000 losses on a ring of 12 nodes with 64 tokens each. The losses are all 4 096
// subsets of the nodes, and the first 904 again. The time includes preparing the WhatIf.
#include "nodecore/engine/ring/reach/what_if.h"
#include "nodecore/engine/ring/token_allocation.h"
#include "tests/unit/engine/ring/rings.h"

#include <algorithm>
#include <cstdio>
#include <ctime>

using namespace ringmaster;

namespace {

constexpr quint64 nodes = 12;
constexpr int tokensEach = 64;
constexpr int losses = 5000;
constexpr int rounds = 5;

std::vector<NodeId> subset(int bits)
{
    std::vector<NodeId> lost;
    for (quint64 node = 0; node < nodes; ++node) {
        if ((bits >> node) & 1)
            lost.push_back(NodeId{node});
    }
    return lost;
}

} // namespace

int main()
{
    const Replication replication;
    rings::SeededRandom random(1);
    std::vector<RingMember> members;
    std::vector<MemberReach> reach;
    for (quint64 node = 0; node < nodes; ++node) {
        RingMember joiner = rings::member(node, {});
        joiner.tokens = allocateTokens(members, joiner, tokensEach, replication.replicas, random);
        members.push_back(joiner);
        reach.push_back({.node = joiner.node, .name = QStringLiteral("n%1").arg(node + 1), .isUp = true});
    }
    const HashRing ring(members, replication.replicas);
    std::vector<double> milliseconds;
    int denying = 0;
    for (int round = 0; round < rounds; ++round) {
        const std::clock_t began = std::clock();
        const WhatIf whatIf(ring, reach, replication);
        denying = 0;
        for (int loss = 0; loss < losses; ++loss)
            denying += whatIf.without(subset(loss)).availability.isWhole() ? 0 : 1;
        milliseconds.push_back(1000.0 * double(std::clock() - began) / CLOCKS_PER_SEC);
    }
    std::ranges::sort(milliseconds);
    std::printf("what if, %d losses of %llu nodes (%d deny requests): %.0f ms of processor time, median of "
                "%d rounds\n",
                losses, nodes, denying, milliseconds[rounds / 2], rounds);
}
