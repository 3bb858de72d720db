// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/check/witness_geometry.h"

#include <algorithm>
#include <set>

namespace ringmaster {

namespace {

constexpr double idleShare = 0.25; // the length of a pause, compared with a stretch in which a step runs

struct StepEdge {
    double ms = 0;
    size_t step = 0;
    bool isEnd = false;
    friend auto operator<=>(const StepEdge&, const StepEdge&) = default;
};

} // namespace

WitnessGeometry witnessGeometry(const std::vector<check::Step>& steps)
{
    std::set<int> clients;
    std::vector<StepEdge> edges;
    for (size_t i = 0; i < steps.size(); ++i) {
        clients.insert(steps[i].client);
        edges.push_back({steps[i].beganMs, i, false});
        edges.push_back({steps[i].endedMs, i, true});
    }
    std::sort(edges.begin(), edges.end());
    WitnessGeometry geometry{{clients.begin(), clients.end()}, std::vector<WitnessBar>(steps.size())};
    double position = -idleShare;
    int running = 0;
    for (const StepEdge& edge : edges) {
        position += running > 0 ? 1 : idleShare;
        running += edge.isEnd ? -1 : 1;
        WitnessBar& bar = geometry.bars[edge.step];
        (edge.isEnd ? bar.right : bar.left) = position;
        bar.lane = static_cast<int>(std::distance(clients.begin(), clients.find(steps[edge.step].client)));
    }
    for (WitnessBar& bar : geometry.bars) {
        bar.left /= position;
        bar.right /= position;
    }
    return geometry;
}

} // namespace ringmaster
