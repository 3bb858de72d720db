// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/keys_operation.h"

#include "nodecore/engine/request/local_listing.h"

#include <algorithm>

namespace ringmaster {

KeysOperation::KeysOperation(wire::RequestId id, const OperationPorts& ports, OwnListings& own,
                             ListRequest page, OperationTime time, KeysCallback done)
    : m_ports(ports)
    , m_own(own)
    , m_request{.id = id,
                .budget = time.budget(ports.clock),
                .ofHints = true,
                .slot = page.from.slot,
                .after = std::move(page.from.after),
                .last = page.last,
                .prefix = std::move(page.prefix),
                .limit = static_cast<quint16>(page.limit)}
    , m_last(page.last)
    , m_allowsGaps(page.allowsGaps)
    , m_time(time)
    , m_done(std::move(done))
{}

void KeysOperation::start()
{
    m_ringDigest = m_ports.peers.rings().digest();
    const Slot endOfFirst = lastWithSameReplicas(m_ports.peers.rings(), m_request.slot);
    if (endOfFirst < m_last)
        m_request.last =
            std::max(endOfFirst, lastSlotWithinBound(m_own.store(), m_request).value_or(endOfFirst));
    askForHints();
    beginRange({m_request.slot, m_request.after});
    proceed();
}

KeysOperation::Unanswered KeysOperation::abandon()
{
    return {{.from = {m_request.slot, std::move(m_request.after)},
             .prefix = std::move(m_request.prefix),
             .limit = m_request.limit,
             .last = m_last,
             .allowsGaps = m_allowsGaps},
            std::exchange(m_done, nullptr)};
}

void KeysOperation::askForHints()
{
    const QByteArray message = wire::encode(m_request);
    for (const NodeId node : m_ports.nodesWithHints()) {
        if (node == m_ports.peers.self()) {
            m_awaitedHints.insert(node);
            if (const std::optional<wire::KeysReply> reply = m_own.list(m_request))
                addHintsReply(node, *reply);
        } else if (m_ports.peers.isReachable(node) &&
                   m_ports.transport.send(node, message) == SendResult::Queued) {
            m_awaitedHints.insert(node);
        }
    }
}

// A node that cannot read its hints, or whose reply goes back, is treated like an unreachable node: its hints
// are not listed.
void KeysOperation::addHintsReply(NodeId from, const wire::KeysReply& reply)
{
    m_awaitedHints.erase(from);
    if (!reply.error && !goesBack(reply, m_request))
        m_hinted.merge({reply, m_request.last});
}

void KeysOperation::beginRange(const ObjectCursor& from)
{
    wire::KeysRequest request = m_request;
    request.ofHints = false;
    request.slot = from.slot;
    request.after = from.after;
    request.last = std::min(m_request.last, lastWithSameReplicas(m_ports.peers.rings(), from.slot));
    request.limit = static_cast<quint16>(missingKeyCount());
    using enum RangeListing::WithoutQuorum;
    m_ranges.emplace_back(m_ports, m_own, std::move(request), m_time, m_allowsGaps ? AskRemaining : Stop)
        .start();
}

// The number of ranges in flight at most doubles with each round trip, so a page that is full early wastes
// at most as many ranges as it has used.
void KeysOperation::beginFurtherRanges(MonoTime until)
{
    const size_t likelyNeeded = missingKeyCount() * m_takenCount / (m_listed.items().size() + 1) + 1;
    const size_t wanted = m_takenCount + std::min({mostRangesAtOnce, m_takenCount, likelyNeeded});
    while (m_ranges.size() < wanted && m_ranges.back().last() < m_request.last && m_ports.clock.now() < until)
        beginRange({Slot{static_cast<quint16>(m_ranges.back().last().value + 1)}, std::nullopt});
}

size_t KeysOperation::missingKeyCount() const
{
    return m_request.limit - std::min<size_t>(m_request.limit, m_listed.items().size());
}

bool KeysOperation::replied(NodeId from, const wire::KeysReply& reply)
{
    const auto accepts = [&](RangeListing& range) { return range.replied(from, reply); };
    if (m_awaitedHints.contains(from) && reply.to == wire::replyTo(m_request))
        addHintsReply(from, reply);
    else if (std::none_of(m_ranges.rbegin(), m_ranges.rend(), accepts))
        return false;
    proceed();
    return true;
}

void KeysOperation::linkLost(NodeId node)
{
    m_awaitedHints.erase(node);
    for (RangeListing& range : m_ranges)
        range.linkLost(node);
    proceed();
}

void KeysOperation::deadlineReached()
{
    if (m_takenCount == 0 && !m_allowsGaps)
        return fail(m_ranges.front().failureAtDeadline());
    if (!m_awaitedHints.empty() && !m_allowsGaps)
        return fail(hintsUnheard({m_awaitedHints.begin(), m_awaitedHints.end()}, m_ranges.front().report(),
                                 m_ports.peers));
    if (m_takenCount == 0)
        take(m_ranges.front());
    if (!m_awaitedHints.empty())
        m_gaps.push_back({.first = m_request.slot,
                          .last = m_ranges[m_takenCount - 1].last(),
                          .missing = {m_awaitedHints.begin(), m_awaitedHints.end()}});
    answer();
}

void KeysOperation::take(RangeListing& range)
{
    if (!range.hasQuorum())
        m_gaps.push_back(range.giveUp());
    ++m_takenCount;
    m_listed.append(range.keys());
    for (const wire::KeysReply::Item& item : range.keys().items())
        m_listedBytes += item.key.bytes().size();
    m_takesRanges = m_listed.reachesEndOf(range.last()) && m_hinted.reachesEndOf(range.last()) &&
                    missingKeyCount() > 0 && m_listedBytes < enoughListedBytes;
}

void KeysOperation::proceed()
{
    // This node lists its own share of a range at once, which takes long if the values are large.
    constexpr Duration longestTurn = std::chrono::milliseconds(20);
    const MonoTime until = std::min(m_time.began + fillTime, m_ports.clock.now() + longestTurn);
    while (m_takesRanges) {
        beginFurtherRanges(until);
        if (m_takenCount == m_ranges.size())
            break;
        RangeListing& range = m_ranges[m_takenCount];
        if (range.isPending())
            return;
        if (range.hasQuorum() || m_allowsGaps)
            take(range);
        else if (m_takenCount == 0)
            return fail(range.failureOfQuorum());
        else
            break;
    }
    m_takesRanges = false;
    if (m_awaitedHints.empty())
        answer();
}

void KeysOperation::answer()
{
    m_listed.merge(m_hinted);
    m_listed.keepFirst(m_request.limit);
    PageOfKeys page;
    page.keys.reserve(m_listed.items().size());
    for (const wire::KeysReply::Item& item : m_listed.items())
        page.keys.push_back(item.key);
    if (const ListedUpTo& reached = m_listed.reached(); !m_listed.reachesEndOf(m_last))
        page.next = ObjectCursor{Slot{static_cast<quint16>(reached.slot)}, reached.after};
    // The page may end before some of the ranges that it has taken.
    std::ranges::copy_if(m_gaps, std::back_inserter(page.gaps), [this](const ListingGap& gap) {
        return ListedUpTo{gap.first.value, std::nullopt} < m_listed.reached();
    });
    std::exchange(m_done, nullptr)(std::move(page));
}

void KeysOperation::fail(RequestFailure failure)
{
    std::exchange(m_done, nullptr)(std::unexpected(std::move(failure)));
}

} // namespace ringmaster
