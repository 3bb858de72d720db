// SPDX-License-Identifier: GPL-3.0-or-later
// Collects what the replicas hold, key by key, for people who look into a small cluster.
//
// Stops after mostKeys keys or mostBytes bytes of values. Reads one key at a time, so that a dump takes
// little memory and does not keep clients waiting.
#pragma once

#include "nodecore/server/access/client_keys.h"

#include <functional>
#include <map>
#include <memory>

namespace ringmaster::dropwizard {

class Dump : public std::enable_shared_from_this<Dump> {
public:
    static constexpr int mostKeys = 1000;
    static constexpr int mostPages = 8; // of the listing; a page may end before it is full
    static constexpr qsizetype mostBytes = 16 * 1024 * 1024;

    struct Held {
        std::map<NodeId, std::map<Key, SiblingSet>> byNode; // only keys with a value
        bool isWhole = false;                               // false if it stopped early
    };
    using Callback = std::function<void(Result<Held>)>;

    // Calls done once. isWanted is asked between two keys; if it returns false, the dump ends without a call.
    static void start(const ClientKeys& keys, Partitioner partitioner, std::function<bool()> isWanted,
                      Callback done);

private:
    Dump(const ClientKeys& keys, std::function<bool()> isWanted, Callback done);
    void list(ClientKeys::Listing listing, int pagesLeft);
    void proceed();
    void take(const PlacementView& view);

    ClientKeys m_service;
    std::function<bool()> m_isWanted;
    Callback m_done;
    std::vector<Key> m_keys;
    size_t m_next = 0; // of m_keys
    qsizetype m_bytes = 0;
    Held m_held;
};

} // namespace ringmaster::dropwizard
