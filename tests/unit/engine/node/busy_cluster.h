// SPDX-License-Identifier: GPL-3.0-or-later
// A virtual cluster that traces no request, as under load. It records its messages, except probes.
#pragma once

#include "tests/support/virtual_cluster.h"

#include <QTest>

namespace ringmaster::batches {

using namespace std::chrono_literals;

inline constexpr int keys = 100;

inline QByteArray nameOf(int number)
{
    return "k" + QByteArray::number(number);
}

inline VirtualClusterConfig withoutTraces(int nodes)
{
    VirtualClusterConfig config;
    config.nodes = nodes;
    config.node.tracesPerSecond = 0;
    return config;
}

inline bool isProbe(const wire::Message& message)
{
    const auto* read = std::get_if<wire::ReadBatchRequest>(&message);
    return read && read->items.front().digest == 0;
}

class BusyCluster : public VirtualCluster {
public:
    explicit BusyCluster(int nodes = 3)
        : VirtualCluster(withoutTraces(nodes))
    {
        QVERIFY(startAll());
        runFor(3s);
        network().watch([this](int, int to, VirtualNetwork::Fate, QByteArrayView message, MonoTime) {
            wire::Message decoded = *wire::decode(message);
            if (isProbe(decoded))
                return;
            m_seen.push_back(std::move(decoded));
            if (const auto* share = std::get_if<wire::WriteBatchRequest>(&m_seen.back()))
                lastShareTo[to] = *share;
        });
    }

    void beginPut(PutRequest request)
    {
        node(0).requests().put(std::move(request), [this](RequestResult<PutResponse> result) {
            written.push_back(std::move(result));
        });
        touched(0);
    }
    void beginPuts(RequestOptions options = {})
    {
        for (int i = 0; i < keys; ++i)
            beginPut({keyOf(nameOf(i)), nameOf(i), {}, options});
    }
    bool isPrimary(int i, const Key& key)
    {
        return node(0).status().ring().isPrimary(node(i).id(), slotOf(Partitioner::Md5, key));
    }
    // Returns the keys, which node 0 coordinates itself.
    std::vector<Key> beginPutsOfOwnKeys(RequestOptions options)
    {
        std::vector<Key> own;
        for (int i = 0; i < keys; ++i) {
            if (isPrimary(0, keyOf(nameOf(i))))
                beginPut({own.emplace_back(keyOf(nameOf(i))), "v", {}, options});
        }
        return own;
    }
    qsizetype shareOf(int i, const std::vector<Key>& some)
    {
        return std::ranges::count_if(some, [&](const Key& key) { return isPrimary(i, key); });
    }
    qsizetype objectsOn(int i) { return qsizetype(store(i).totals().objects); }
    NodeId takeDown(int i)
    {
        const NodeId id = node(i).id();
        crash(i);
        runFor(1s);
        m_seen.clear();
        return id;
    }
    qsizetype acknowledged() const
    {
        return std::count_if(written.begin(), written.end(),
                             [](const auto& result) { return result.has_value(); });
    }
    template <class Message>
    qsizetype sent() const
    {
        return std::count_if(m_seen.begin(), m_seen.end(),
                             [](const wire::Message& each) { return std::holds_alternative<Message>(each); });
    }
    qsizetype hints(int i = 0) { return std::ssize(*store(i).sideScan(SideTable::Hints, {}, 1000)); }

    std::vector<RequestResult<PutResponse>> written;
    std::map<int, wire::WriteBatchRequest> lastShareTo; // by node

private:
    std::vector<wire::Message> m_seen;
};

} // namespace ringmaster::batches
