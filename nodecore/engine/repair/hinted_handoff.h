// SPDX-License-Identifier: GPL-3.0-or-later
// Hinted handoff: delivers the hints of this node to their owners as soon as they are reachable.
//
// Sends the oldest hints first, one message at a time per owner, with rests between them (see Pacing). A hint
// is deleted only after its owner has confirmed that it holds the set durably. If a message or its reply is
// lost, the same hints are sent again, which does no harm. A hint that the owner cannot merge, because the
// key would have too many siblings, is retried later; the others continue.
//
// An owner with a full disk confirms the hints that need no room: tombstones, and sets that it has
// superseded. Only the owner knows which these are, so all its hints are offered in passes, at a limited
// rate.
//
// If the owner has left the ring, or is this node, this node merges the hint into its own replica. From there
// anti-entropy copies it to the current owners, like any unowned slot. A node that is LEFT does the same with
// the hints of a restored folder: no member accepts them, so they stay with the folder's other data.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/engine/repair/bandwidth_limit.h"
#include "nodecore/engine/repair/pacing.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/wire/message.h"

#include <set>

namespace ringmaster {

class HintedHandoff {
public:
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Transport& transport;
        Store& store;
        HintStore& hints;
        Replica& replica;
        const PeerDirectory& peers;
        wire::RequestIds& ids;
        BandwidthLimit& bandwidth;
        Pacing pacing = {};
        std::function<bool()> hasLeft = [] { return false; }; // this node
    };
    // How long to wait for the owner's reply before the hints are sent again.
    static constexpr Duration replyTimeout = std::chrono::seconds(5);
    // How often to look for owners that are reachable again.
    static constexpr Duration scanInterval = std::chrono::seconds(2);
    // When to retry a hint that the owner could not merge: a client may have resolved the siblings by then.
    static constexpr Duration retryDelay = std::chrono::seconds(60);

    // Called when the owner holds these hints durably. Calls proceed, now or later, when they may be deleted
    // here.
    using BeforeDeletion =
        std::function<void(const std::vector<HintStore::Hint>&, std::function<void()> proceed)>;
    // Called with the hints that an owner has confirmed. For display only.
    using Delivered = std::function<void(NodeId owner, const std::vector<HintStore::Hint>&)>;
    HintedHandoff(Ports ports, BeforeDeletion beforeDeletion, Delivered delivered);

    void start();
    // Starts a delivery if there are hints for this owner and it is reachable.
    void deliverTo(NodeId owner);
    void linkLost(NodeId owner);

    void handle(NodeId from, const wire::HandoffRequest& request); // hints for this node
    void handle(NodeId from, const wire::HandoffReply& reply);     // the owner's answer to this node's hints

    quint64 deliveredCount() const { return m_delivered; }

private:
    struct Delivery {
        wire::ReplyTo awaited; // identifies the owner's reply
        std::vector<HintStore::Hint> hints;
        TimerId replyTimer;
        MonoTime sent;
        bool isAdoption = false; // merged into this node's own replica instead of sent
    };
    // Goes once over the hints of an owner that has refused one for lack of room.
    struct Pass {
        HintStore::HintNumber offeredUpTo = 0;
        quint64 hintsLeft = 0; // so that the pass ends although new hints arrive
        MonoTime restsUntil = {};
    };
    void scanOwners();
    std::function<bool(HintStore::HintNumber)> leftOutFor(NodeId owner) const;
    Result<std::vector<HintStore::Hint>> nextHints(NodeId owner);
    bool isAdopting(NodeId owner) const;
    void sendHints(NodeId owner);
    void adoptHints(NodeId owner);
    // Merges hints into this node's replica. The reply has no `to`.
    void merge(std::vector<ReceivedSet> received, std::function<void(wire::HandoffReply)> done);
    void confirmHeld(NodeId owner, wire::HandoffReply reply);
    void shrinkIfDeleted(const HintStore::Hint& hint);
    void advancePass(NodeId owner, const std::vector<HintStore::Hint>& offered, qsizetype refusedBytes);
    void endDelivery(NodeId owner);
    void deleteHints(NodeId owner, const std::vector<HintStore::HintNumber>& numbers, Duration exchange);

    Ports m_ports;
    Preloader m_preloader{m_ports.store};
    BeforeDeletion m_beforeDeletion;
    Delivered m_onDelivered;
    std::set<NodeId> m_loading; // owners whose next hints are being preloaded
    std::map<NodeId, Delivery> m_deliveries;
    std::map<HintStore::HintNumber, MonoTime> m_postponed; // not to be retried before this time
    std::map<NodeId, Pass> m_passes;
    quint64 m_delivered = 0;
};

} // namespace ringmaster
