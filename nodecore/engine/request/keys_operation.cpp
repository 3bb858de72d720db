// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/keys_operation.h"

#include "nodecore/engine/storage/listed_up_to.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int maxObjectsLookedAt = 1024; // a full page, and a few tombstones
constexpr quint64 maxNamesCompared = 8192;
constexpr qsizetype maxBytesLookedAt = 4 * 1024 * 1024;
constexpr size_t maxHintsLookedAt = 1000;
constexpr qsizetype maxKeyBytesInReply = 256 * 1024; // the last key may exceed it

ListedUpTo listedUpTo(const wire::KeysReply& reply, Slot last)
{
    if (!reply.more)
        return {last.value + 1, std::nullopt};
    return {reply.nextSlot.value, reply.nextAfter};
}

// The last slot of the run that begins at `from` and whose slots all have the same replicas. Ends at
// lastSlot.
Slot lastWithSameReplicas(const HashRing& ring, Slot from)
{
    const auto sorted = [&ring](Slot slot) {
        std::vector<NodeId> nodes = ring.preferenceList(slot);
        std::sort(nodes.begin(), nodes.end());
        return nodes;
    };
    const std::vector<NodeId> wanted = sorted(from);
    Slot last = from;
    while (true) {
        const Slot end = ring.rangeOf(last).last;
        last = end < last ? lastSlot : end;
        if (last == lastSlot || sorted(Slot{static_cast<quint16>(last.value + 1)}) != wanted)
            return last;
        last = Slot{static_cast<quint16>(last.value + 1)};
    }
}

} // namespace

namespace {

// A damaged record counts as having a value, as its label says.
bool showsValue(const ObjectRecord& record, WallTime now)
{
    if (!record.live || !SiblingSet::hasExpiry(record.bytes))
        return record.live;
    Result<SiblingSet> set = SiblingSet::decode(record.key, record.bytes);
    if (set)
        set->hideExpired(now);
    return !set || set->hasValue();
}

// Returns the last slot up to which the store has at most maxNamesCompared objects; nothing if the first slot
// alone has more.
std::optional<Slot> endOfBoundedRange(const Store& store, Slot first, Slot last)
{
    quint64 objects = 0;
    for (int slot = first.value; slot <= last.value; ++slot) {
        objects += store.slotSummary(Slot{static_cast<quint16>(slot)}).objects;
        if (objects > maxNamesCompared)
            return slot == first.value ? std::nullopt : std::optional(Slot{static_cast<quint16>(slot - 1)});
    }
    return last;
}

// Returns a page that includes the objects with the request's prefix, and may include others.
Result<ObjectPage> scanForListing(Store& store, const wire::KeysRequest& request)
{
    const ObjectCursor from{request.slot, request.after};
    const std::optional<Slot> end =
        request.prefix.isEmpty() ? std::nullopt : endOfBoundedRange(store, request.slot, request.last);
    if (!end)
        return store.scan(from, request.last, maxObjectsLookedAt, maxBytesLookedAt);
    Result<ObjectPage> page = store.scanPrefix({.from = from,
                                                .last = *end,
                                                .prefix = request.prefix,
                                                .maxRecords = maxObjectsLookedAt,
                                                .maxBytes = maxBytesLookedAt});
    if (page && !page->next && *end != request.last)
        page->next = ObjectCursor{Slot{static_cast<quint16>(end->value + 1)}, std::nullopt};
    return page;
}

wire::KeysReply listObjects(Store& store, const wire::KeysRequest& request, WallTime now)
{
    wire::KeysReply reply;
    const Result<ObjectPage> page = scanForListing(store, request);
    if (!page) {
        reply.error = page.error();
        return reply;
    }
    const auto limit = std::min<quint64>(request.limit, wire::maxKeysInPage);
    qsizetype keyBytes = 0;
    for (const ObjectRecord& record : page->records) {
        if (!record.key.bytes().startsWith(request.prefix) || !showsValue(record, now))
            continue;
        reply.items.push_back({record.slot, record.key});
        keyBytes += record.key.bytes().size();
        if (reply.items.size() == limit || keyBytes >= maxKeyBytesInReply) {
            reply.more = true;
            reply.nextSlot = record.slot;
            reply.nextAfter = record.key;
            return reply;
        }
    }
    reply.more = page->next.has_value();
    if (page->next) {
        reply.nextSlot = page->next->slot;
        reply.nextAfter = page->next->after;
    }
    return reply;
}

// A hint's set is read from the store to see whether it has a value, so the number of hints per call is
// limited.
wire::KeysReply listHints(HintStore& hints, const wire::KeysRequest& request, WallTime now)
{
    wire::KeysReply reply;
    const std::vector<HintStore::Place> places =
        hints.keysIn({request.slot, request.after}, request.last, maxHintsLookedAt + 1);
    const auto limit = std::min<quint64>(request.limit, wire::maxKeysInPage);
    size_t looked = 0;
    qsizetype keyBytes = 0;
    for (const HintStore::Place& place : places) {
        if (looked == maxHintsLookedAt || reply.items.size() == limit || keyBytes >= maxKeyBytesInReply) {
            reply.more = true;
            return reply;
        }
        ++looked;
        reply.nextSlot = place.slot;
        reply.nextAfter = place.key;
        if (!place.key.bytes().startsWith(request.prefix))
            continue;
        Result<SiblingSet> kept = hints.durableFor(place.key);
        if (!kept) {
            reply.error = kept.error();
            return reply;
        }
        kept->hideExpired(now);
        if (!kept->hasValue())
            continue;
        reply.items.push_back({place.slot, place.key});
        keyBytes += place.key.bytes().size();
    }
    return reply;
}

} // namespace

wire::KeysReply listKeys(Store& store, const Replica& replica, HintStore& hints,
                         const wire::KeysRequest& request)
{
    wire::KeysReply reply;
    if (request.ofHints)
        reply = listHints(hints, request, replica.wallNow());
    else if (const std::optional<Error> why = replica.whyAbsenceIsUnproven(request.slot))
        reply.error = why;
    else
        reply = listObjects(store, request, replica.wallNow());
    reply.to = wire::replyTo(request);
    return reply;
}

KeysOperation::KeysOperation(wire::RequestId id, const OperationPorts& ports, Store& store, Page page,
                             OperationTime time, KeysCallback done)
    : m_ports(ports)
    , m_store(store)
    , m_message{id,
                time.budget(ports.clock),
                false,
                page.from.slot,
                std::move(page.from.after),
                lastSlot,
                std::move(page.prefix),
                static_cast<quint16>(page.limit)}
    , m_limit(page.limit)
    , m_time(time)
    , m_tally(answersNeeded(ports.peers.rings(), withOwnQuorum({}, ports.peers, &Replication::readQuorum),
                            &Replication::readQuorum))
    , m_done(std::move(done))
{}

void KeysOperation::start()
{
    const RingView& rings = m_ports.peers.rings();
    m_ringDigest = rings.digest();
    std::vector<NodeId> order = replicasOf(rings, m_message.slot);
    m_n = static_cast<int>(rings.current().preferenceList(m_message.slot).size());
    const auto self = std::find(order.begin(), order.end(), m_ports.peers.self());
    if (self != order.end())
        std::iter_swap(order.begin(), self);
    m_message.last = std::min(lastWithSameReplicas(rings.current(), m_message.slot),
                              lastWithSameReplicas(rings.next(), m_message.slot));
    m_hintsMessage = m_message;
    m_hintsMessage.ofHints = true;
    addPrimaries(m_tally, order, m_message.slot, m_ports.peers);
    askForHints();
    askForShortfall();
    conclude();
}

KeysOperation::Unanswered KeysOperation::abandon()
{
    return {{{m_message.slot, std::move(m_message.after)}, std::move(m_message.prefix), m_limit},
            std::exchange(m_done, nullptr)};
}

void KeysOperation::askForHints()
{
    const QByteArray message = wire::encode(m_hintsMessage);
    for (const NodeId node : m_ports.peers.rings().nodes()) {
        if (node == m_ports.peers.self())
            addHintsReply(node, listKeys(m_store, m_ports.replica, m_ports.hints, m_hintsMessage));
        else if (m_ports.peers.isReachable(node) &&
                 m_ports.transport.send(node, message) == SendResult::Queued)
            m_awaitedHints.insert(node);
    }
}

// A node that cannot read its hints is treated like an unreachable node: its hints are not listed.
void KeysOperation::addHintsReply(NodeId from, const wire::KeysReply& reply)
{
    m_awaitedHints.erase(from);
    if (!reply.error)
        m_replies.push_back(reply);
}

void KeysOperation::askForShortfall()
{
    while (m_tally.verdict() == QuorumTally::Verdict::Pending && m_tally.shortfall() > 0) {
        const std::optional<NodeId> next = m_tally.nextToAsk();
        if (!next)
            return;
        m_tally.markAsked(*next);
        if (*next == m_ports.peers.self())
            addReply(*next, listKeys(m_store, m_ports.replica, m_ports.hints, m_message));
        else
            sendOrMarkMissing(m_tally, m_ports.transport, *next, wire::encode(m_message));
    }
}

void KeysOperation::addReply(NodeId from, const wire::KeysReply& reply)
{
    if (reply.error)
        m_tally.markMissing(from, MissingReason::Refused, reply.error->message);
    else if (m_tally.markAnswered(from, m_time.since(m_ports.clock)))
        m_replies.push_back(reply);
}

bool KeysOperation::replied(NodeId from, const wire::KeysReply& reply)
{
    if (reply.to == wire::replyTo(m_hintsMessage) && m_awaitedHints.contains(from)) {
        addHintsReply(from, reply);
        conclude();
        return true;
    }
    if (reply.to != wire::replyTo(m_message) || !m_tally.isWaiting(from))
        return false;
    addReply(from, reply);
    askForShortfall();
    conclude();
    return true;
}

void KeysOperation::linkLost(NodeId node)
{
    const bool wasAskedForHints = m_awaitedHints.erase(node) > 0;
    const bool wasAsked = m_tally.isWaiting(node);
    if (!wasAskedForHints && !wasAsked)
        return;
    m_tally.markMissing(node, MissingReason::Unreachable);
    askForShortfall();
    conclude();
}

void KeysOperation::deadlineReached()
{
    fail(deadlinePassed(m_tally, m_n, m_ports.peers, RequestEffect::OnlyRead));
}

void KeysOperation::conclude()
{
    if (finished())
        return;
    switch (m_tally.verdict()) {
    case QuorumTally::Verdict::Pending:
        return;
    case QuorumTally::Verdict::Met:
        if (m_awaitedHints.empty())
            answer();
        return;
    case QuorumTally::Verdict::Impossible:
        return fail(quorumNotMet(m_tally, m_n, m_ports.peers, RequestEffect::OnlyRead));
    }
}

void KeysOperation::answer()
{
    // The page ends where the shortest reply ends: beyond that point, keys may be missing.
    ListedUpTo reached{m_message.last.value + 1, std::nullopt};
    std::vector<wire::KeysReply::Item> items;
    for (const wire::KeysReply& reply : m_replies) {
        reached = std::min(reached, listedUpTo(reply, m_message.last));
        items.insert(items.end(), reply.items.begin(), reply.items.end());
    }
    std::sort(items.begin(), items.end(), isListedBefore<wire::KeysReply::Item>);
    items.erase(std::unique(items.begin(), items.end()), items.end());

    PageOfKeys page;
    for (wire::KeysReply::Item& item : items) {
        if (!reached.covers(item))
            break;
        if (static_cast<int>(page.keys.size()) == m_limit) {
            reached = {items[page.keys.size() - 1].slot.value, page.keys.back()};
            break;
        }
        page.keys.push_back(item.key);
    }
    if (reached.slot < slotCount)
        page.next = ObjectCursor{Slot{static_cast<quint16>(reached.slot)}, reached.after};
    std::exchange(m_done, nullptr)(std::move(page));
}

void KeysOperation::fail(RequestFailure failure)
{
    if (!finished())
        std::exchange(m_done, nullptr)(tl::make_unexpected(std::move(failure)));
}

} // namespace ringmaster
