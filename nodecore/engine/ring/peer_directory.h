// SPDX-License-Identifier: GPL-3.0-or-later
// A coordinator's view of the cluster: the ring, and the nodes that are reachable now.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/engine/ring/ring_view.h"

#include <optional>

namespace ringmaster {

class PeerDirectory {
public:
    virtual ~PeerDirectory() = default;
    virtual NodeId self() const = 0;
    virtual const RingView& rings() const = 0;
    // The current ring.
    const HashRing& ring() const { return rings().current(); }
    // As observed by this node; always true for the node itself.
    virtual bool isReachable(NodeId node) const = 0;
    // True if the node answers so slowly that a write which it coordinates may miss its deadline.
    virtual bool isLagging(NodeId /*node*/) const { return false; }
    // True if the node is unreachable because it has announced its stop, and may still acknowledge writes.
    virtual bool isStopping(NodeId /*node*/) const { return false; }
    // Returns the id as text if the name is unknown.
    virtual QString nameOf(NodeId node) const = 0;
    // Returns the actor that mints dots on the node, as far as this node knows.
    virtual ActorId actorOf(NodeId node) const = 0;
    // Empty if the node has no zone. Valid until the members change.
    virtual QStringView zoneOf(NodeId /*node*/) const { return {}; }
    // Returns false if this node knows that the other one has no disk space for values. It may still accept
    // deletes.
    virtual bool takesValues(NodeId) const { return true; }
    // Returns false if this node knows that the other one has reached its limit for hints.
    virtual bool takesHints(NodeId) const { return true; }
    // Returns true if this node knows that the other one has lost its disk and is not refilled yet.
    virtual bool isUnfilled(NodeId) const { return false; }
    // Returns false if only a decision of strict/ may write the key.
    virtual bool isOrdinary(QByteArrayView /*key*/) const { return true; }
    // Returns true if strict/ still needs the slots that this node does not replicate any more.
    virtual bool needsUnownedSlots() const { return false; }
    // Returns why this node must not acknowledge writes or answer reads now; nothing if it may.
    virtual std::optional<Error> whyNotToAcknowledge() const { return std::nullopt; }
};

} // namespace ringmaster
