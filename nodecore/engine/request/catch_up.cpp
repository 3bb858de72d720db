// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/catch_up.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/request/admission.h"
#include "nodecore/engine/version/clock_digest.h"
#include "nodecore/engine/version/crdt/reading.h"

#include <algorithm>
#include <optional>

namespace ringmaster {

namespace {

std::optional<SiblingSet> ownCopyOf(const OperationPorts& ports, const Key& key)
{
    const Result<QByteArray> bytes = ports.replica.readWithHints(key);
    if (!bytes)
        return std::nullopt;
    return bytes->isEmpty() ? SiblingSet() : SiblingSet::decode(key, *bytes).value_or(SiblingSet());
}

// Returns nothing unless this node is a complete primary of the key.
std::optional<quint64> ownClockDigest(const OperationPorts& ports, const Key& key, ActorId coordinator)
{
    const Slot slot = ports.replica.slot(key);
    if (!ports.peers.ring().isPrimary(ports.peers.self(), slot) || ports.replica.whyAbsenceIsUnproven(slot))
        return std::nullopt;
    if (const std::optional<QByteArray> usual = ports.replica.unverifiedCopy(slot, key))
        return clockDigestOf(*usual, coordinator);
    const Result<QByteArray> held = ports.replica.ownWithHints(slot, key);
    return held ? clockDigestOf(*held, coordinator) : std::nullopt;
}

// What a write to a counter, a set or a map needs, judging by the own copy. It can remove only what that
// holds.
CatchUp needOfStates(const OperationPorts& ports, const PutRequest& write)
{
    using enum CatchUp::Step;
    const crdt::Mark mark = crdt::markOf(write.context);
    if (!write.isUpdate && mark == crdt::Mark::None)
        return {};
    if (write.priorRead && write.priorRead->context().descends(write.context))
        return {};
    std::optional<SiblingSet> own = ownCopyOf(ports, write.key);
    const bool isBehind = !own || !own->context().descends(write.context);
    if (!write.isUpdate) {
        const bool deletesStates = !write.content && mark == crdt::Mark::Seen && !write.replacesAll;
        return {.step = isBehind ? Read : None, .isRequired = deletesStates};
    }
    if (own)
        own->hideExpired(ports.clock.wallNow());
    if (own && own->hidesValue()) // this node's clock alone must not end a value
        return {.step = Read, .isRequired = true};
    const crdt::Update update =
        crdt::Update::decode(write.content.value_or(QByteArray())).value_or(crdt::Update());
    const bool removes = update.removes() || update.scope == crdt::Update::Scope::Whole;
    if (isBehind)
        return {.step = Read, .isRequired = removes};
    if (removes && write.context.isEmpty())
        return {.step = CompareClocks, .isRequired = true};
    const bool wouldRefuse = own->hasValue() && crdt::soleTypeOf(*own) != update.type;
    return {.step = wouldRefuse ? CompareClocks : None};
}

bool isAnyImpaired(const PeerDirectory& peers, const std::vector<NodeId>& primaries)
{
    return std::ranges::any_of(primaries, [&peers](NodeId node) {
        return !peers.isReachable(node) || !peers.takesValues(node) || peers.isUnfilled(node);
    });
}

bool hasSignsOfFailure(const OperationPorts& ports, const MissedWrites& missed, const PutRequest& write,
                       const std::vector<NodeId>& primaries)
{
    const PeerDirectory& peers = ports.peers;
    return write.forwarder.distrustsCoordinator || peers.rings().isChanging() ||
           missed.mayHaveMissedHere(peers.self(), primaries) || isAnyImpaired(peers, primaries);
}

// True if the only reachable nodes are N - W + 1 complete primaries.
bool isOverlapEveryone(const PeerDirectory& peers, const std::vector<NodeId>& primaries)
{
    if (peers.rings().isChanging() || peers.ring().nodes().size() > primaries.size() ||
        std::ranges::any_of(primaries, [&peers](NodeId node) { return peers.isUnfilled(node); }))
        return false;
    return std::ranges::count_if(primaries, [&peers](NodeId node) { return peers.isReachable(node); }) ==
           overlappingPrimaries(primaries.size(), peers.rings().replication());
}

bool isUnconditionalOverwrite(const PutRequest& write)
{
    return write.replacesAll && write.precondition == Precondition::None;
}

// A cluster with W = 1 has chosen that no write waits for another node.
bool waitsForNobody(const RingView& rings, const RequestOptions& ofWrite)
{
    return rings.replication().writeQuorum == 1 &&
           answersNeeded(rings, ofWrite, &Replication::writeQuorum).current == 1;
}

// True if a read may have its quorum without any primary of an acknowledged write.
bool isQuorumTooSmall(const RingView& rings, const RequestOptions& ofRead, size_t primaries)
{
    return rings.replication().writeQuorum > 1 &&
           answersNeeded(rings, ofRead, &Replication::readQuorum).current <
               overlappingPrimaries(primaries, rings.replication());
}

} // namespace

int overlappingPrimaries(size_t primaries, const Replication& replication)
{
    return std::max(1, static_cast<int>(primaries) - replication.writeQuorum + 1);
}

bool hasSignsOfFailure(const OperationPorts& ports, const MissedWrites& missed, const PutRequest& write)
{
    return hasSignsOfFailure(ports, missed, write, primariesOf(ports, write.key));
}

bool mustAskEveryone(const OperationPorts& ports, const MissedWrites& missed, const PutRequest& write)
{
    const std::vector<NodeId>& primaries = primariesOf(ports, write.key);
    return isQuorumTooSmall(ports.peers.rings(), {}, primaries.size()) ||
           (hasSignsOfFailure(ports, missed, write, primaries) && !isOverlapEveryone(ports.peers, primaries));
}

bool mustAskEveryone(const OperationPorts& ports, const GetRequest& read)
{
    const std::vector<NodeId>& primaries = primariesOf(ports, read.key);
    return isQuorumTooSmall(ports.peers.rings(), read.options, primaries.size()) ||
           (isAnyImpaired(ports.peers, primaries) && !isOverlapEveryone(ports.peers, primaries));
}

std::optional<SiblingSet> copyInPlaceOfRead(const OperationPorts& ports, const MissedWrites& missed,
                                            const PutRequest& write)
{
    if (!write.followsRead || hasSignsOfFailure(ports, missed, write) ||
        !ports.peers.ring().isPrimary(ports.peers.self(), ports.replica.slot(write.key)))
        return std::nullopt;
    std::optional<DecodedSet> own = ports.replica.usualCopy(write.key);
    if (!own)
        return std::nullopt;
    SiblingSet& set = own->set;
    set.hideExpired(ports.clock.wallNow());
    const bool hasAllOfRead =
        set.context().descends(write.context) && set.lastRenewal() == write.seenRenewal.value_or(0);
    // To hide a value takes the clocks of all replicas.
    if (!hasAllOfRead || set.hidesValue() ||
        !isMet(write.precondition, set, write.context, write.contextExpiry))
        return std::nullopt;
    return std::move(set);
}

CatchUp catchUpFor(const OperationPorts& ports, const MissedWrites& missed, const PutRequest& write)
{
    using enum CatchUp::Step;
    if (write.isUpdate && isMutant(Mutant::RemoveWithoutRead))
        return {};
    const CatchUp need = needOfStates(ports, write);
    if (need.step == Read || (need.step == None && !isUnconditionalOverwrite(write)))
        return need;

    const CatchUp read{.step = Read, .isRequired = need.isRequired};
    const std::vector<NodeId>& primaries = primariesOf(ports, write.key);
    const bool isCalm = !hasSignsOfFailure(ports, missed, write, primaries);
    if (!isCalm && !isOverlapEveryone(ports.peers, primaries))
        return read;
    const RingView& rings = ports.peers.rings();
    const bool isAlone = isCalm && need.step == None && waitsForNobody(rings, write.options);
    const int needed = isAlone ? 1 : overlappingPrimaries(primaries.size(), rings.replication());
    const bool isWitnessed =
        write.forwarder.clockDigest && write.origin && std::ranges::count(primaries, write.origin->node) > 0;
    if (isCalm && needed == 1 && !isWitnessed)
        return {};

    const std::optional<quint64> own = ownClockDigest(ports, write.key, ports.replica.actor().id());
    if (!own || (isWitnessed && write.forwarder.clockDigest != own))
        return read;
    if (needed <= (isWitnessed ? 2 : 1))
        return {};
    return {.step = CompareClocks, .isRequired = need.isRequired, .primaries = needed, .clockDigest = *own};
}

wire::ForwarderView forwarderViewOf(const OperationPorts& ports, const MissedWrites& missed,
                                    const PutRequest& write, NodeId coordinator)
{
    if (!write.replacesAll && write.precondition == Precondition::None)
        return {.needsNoValue = write.needsNoValue};
    wire::ForwarderView view{.distrustsCoordinator = missed.mayHaveMissedAt(coordinator, ports.clock.now()) ||
                                                     ports.hints.holds(write.key),
                             .asksOnlyForRepeat = write.forwarder.asksOnlyForRepeat,
                             .needsNoValue = write.needsNoValue};
    if (isUnconditionalOverwrite(write))
        view.clockDigest = ownClockDigest(ports, write.key, ports.peers.actorOf(coordinator));
    return view;
}

std::shared_ptr<const SiblingSet> PriorReads::add(const Key& key, const SiblingSet& read)
{
    while (!m_reads.empty() && m_reads.front().second.expired())
        m_reads.pop_front();
    auto prior = std::make_shared<const SiblingSet>(read);
    m_reads.emplace_back(key, prior);
    return prior;
}

void PriorReads::addKeysTo(QSet<Key>& keys) const
{
    for (const auto& [key, read] : m_reads) {
        if (!read.expired())
            keys.insert(key);
    }
}

} // namespace ringmaster
