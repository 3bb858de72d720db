// SPDX-License-Identifier: GPL-3.0-or-later
// A virtual cluster whose data folders a test moves, swaps and loses.
#pragma once

#include "tests/support/virtual_cluster.h"

#include <numeric>

namespace ringmaster {

class FolderCluster : public VirtualCluster {
public:
    static constexpr int keys = 40;

    explicit FolderCluster(int nodes, int replicas = 3, quint64 seed = 1)
        : VirtualCluster(configFor(nodes, replicas, seed))
    {
        watchVerdicts([this](int node, StoreVerdict verdict) { verdicts.emplace_back(node, verdict); });
    }

    // Starts all nodes, and writes every key to all its replicas.
    [[nodiscard]] bool begin(const QByteArray& value = "v") { return startAll() && writeAll(value); }

    [[nodiscard]] bool writeAll(const SiblingSet::Content& content, int through = 0)
    {
        for (int k = 0; k < keys; ++k) {
            const auto read = get(through, QByteArray::number(k));
            if (!read || !put(through, QByteArray::number(k), content, read->siblings.context()))
                return false;
        }
        runFor(std::chrono::milliseconds(100));
        return true;
    }

    [[nodiscard]] bool deleteAndReapAll()
    {
        return writeAll(std::nullopt) &&
               runUntil([this] { return forAll([this](int i) { return store(i).totals().objects == 0; }); });
    }

    // Runs until all nodes are up and serve, reach each other, and know each other to be complete.
    [[nodiscard]] bool settle()
    {
        const auto isWhole = [](const MemberView& view) { return view.reachable && !view.member.isUnfilled; };
        return runUntil([&] {
            return forAll([&](int i) {
                return isUp(i) && node(i).status().isServing() &&
                       std::ssize(node(i).status().members().members) == size() &&
                       node(i).status().stats().refill.condition == StoreCondition::Complete &&
                       std::ranges::all_of(node(i).status().members().members, isWhole);
            });
        });
    }

    struct Reads {
        int found = 0;
        int absent = 0;
        int failed = 0;
    };
    Reads readAll(int through = 0)
    {
        Reads reads;
        for (int k = 0; k < keys; ++k) {
            const auto read = get(through, QByteArray::number(k));
            ++(!read ? reads.failed : read->siblings.hasValue() ? reads.found : reads.absent);
        }
        return reads;
    }

    // Stops the node and returns its folder.
    std::unique_ptr<VirtualDisk::Backup> takeFolder(int i)
    {
        stop(i);
        return disk(i).backup();
    }

    bool hasLog(const char* words) const { return !log().filter(QLatin1StringView(words)).isEmpty(); }

    std::vector<std::pair<int, StoreVerdict>> verdicts;

private:
    static VirtualClusterConfig configFor(int nodes, int replicas, quint64 seed)
    {
        VirtualClusterConfig config{.nodes = nodes, .seed = seed};
        config.node.replicas = replicas;
        config.node.tokens = 8;
        config.node.reap = {.after = std::chrono::seconds(1), .quiet = std::chrono::seconds(1)};
        config.node.foundsAfter = std::chrono::seconds(2);
        return config;
    }

    bool forAll(const std::function<bool(int)>& holds) const
    {
        std::vector<int> all(static_cast<size_t>(size()));
        std::iota(all.begin(), all.end(), 0);
        return std::all_of(all.begin(), all.end(), holds);
    }
};

} // namespace ringmaster
