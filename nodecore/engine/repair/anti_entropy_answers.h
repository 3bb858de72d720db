// SPDX-License-Identifier: GPL-3.0-or-later
// Answers the requests of other nodes' anti-entropy rounds: hash trees, key listings, and sets to merge.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/engine/repair/bandwidth_limit.h"
#include "nodecore/engine/repair/range_dropper.h"
#include "nodecore/engine/repair/transfer_meter.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/wire/message.h"

#include <functional>
#include <map>

namespace ringmaster {

class AntiEntropyAnswers {
public:
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Transport& transport;
        Store& store;
        Replica& replica;
        const PeerDirectory& peers;
        BandwidthLimit& bandwidth;
        TransferMeter& meter;
        const RangeDropper& dropper;
    };
    // Longest time that an answer waits for bandwidth; the asking node would give up after that.
    static constexpr Duration maxDelay = std::chrono::seconds(5);
    // Answers to one peer that may wait for bandwidth; further requests are dropped.
    static constexpr int maxWaiting = 16;

    explicit AntiEntropyAnswers(Ports ports)
        : m_ports(ports)
    {}

    // isReady: the store's slot summaries are known to be right.
    void answer(NodeId from, const wire::TreeRequest& request, bool isReady);
    void answer(NodeId from, const wire::SlotsRequest& request);
    void answer(NodeId from, const wire::SyncRequest& request);
    // Tells the peer to try again later, because this node runs a round with it.
    void refuse(NodeId from, const wire::SlotsRequest& request)
    {
        send(from, wire::SlotsReply{wire::replyTo(request), std::nullopt, 0, std::nullopt, {}});
    }

private:
    // A set that the asking node sent. Its hash tells whether the merged set is news to that node.
    struct Offered {
        Key key;
        quint64 hash = 0; // 0: the node holds nothing
    };
    void answerSlots(NodeId from, const wire::SlotsRequest& request);
    void answerTree(NodeId from, const wire::TreeRequest& request, bool isReady);
    // Answers with the merged sets that the asking node does not have.
    void answerMerged(NodeId from, const wire::ReplyTo& to, const std::vector<Offered>& offered,
                      const MergedSets& merged);
    // Calls answer as soon as the bandwidth limit allows. It reads the sets then, not earlier: see
    // reaping/README.md.
    void whenBandwidthAllows(NodeId to, std::function<void()> answer);
    void waitForBandwidth(NodeId to, MonoTime until, std::function<void()> answer);
    // A lost answer is not repeated: the asking node's round ends.
    void send(NodeId to, const wire::Message& answer, TransferView::Moved objects = {});

    std::map<NodeId, int> m_waiting; // number of answers that wait for bandwidth
    Ports m_ports;
    Preloader m_preloader{m_ports.store};
};

// Number and size of the items that carry a set.
TransferView::Moved objectsIn(const std::vector<wire::SyncRequest::Item>& items);
TransferView::Moved objectsIn(const std::vector<wire::SlotsReply::Item>& items);

} // namespace ringmaster
