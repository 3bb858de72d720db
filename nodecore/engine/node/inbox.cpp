// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/inbox.h"

#include "nodecore/engine/node/message_rules.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace ringmaster {

Inbox::Lane Inbox::laneOf(const wire::Message& message)
{
    using namespace wire;
    const auto lane = []<class M>(const M&) {
        if (isAnyOf<M, ReadRequest, ReadReply, ReadBatchRequest, ReadBatchReply, KeysRequest, KeysReply,
                    NamesRequest, NamesReply, IndexState>)
            return Lane::Read;
        if (isAnyOf<M, WriteRequest, WriteReply, WriteBatchRequest, WriteBatchReply, ForwardRequest,
                    ForwardReply, ForwardCheck, VoteRequest, VoteReply, LeadRequest, LeadReply, wire::Turn>)
            return Lane::Write;
        if (isAnyOf<M, TreeRequest, TreeReply, SlotsRequest, SlotsReply, SyncRequest, SyncReply,
                    HandoffRequest, HandoffReply, wire::HintsReturned, ReapCheckRequest, ReapCheckReply,
                    ReapRequest, Echo, ExpiryCheckRequest, ExpiryCheckReply, CountsRequest, CountsReply,
                    PullRequest, PullReply>)
            return Lane::Repair;
        return Lane::Control;
    };
    return std::visit(lane, message);
}

Inbox::Inbox(Store& store, Handler handler)
    : m_store(store)
    , m_handler(std::move(handler))
{}

bool Inbox::mustLoad(const wire::Message& message) const
{
    const bool readsMuch =
        std::holds_alternative<wire::KeysRequest>(message) || laneOf(message) == Lane::Repair;
    return (readsMuch || m_store.isSlow()) &&
           !m_store.isLoaded([&](StoreReader& reader) { m_handler.rehearse(reader, message); });
}

bool Inbox::receive(NodeId from, wire::Message&& message, qsizetype bytes)
{
    const bool isLoaded = !mustLoad(message);
    // A probe is a datagram that has taken the link, so it has no order.
    if ((isLoaded && !m_links.contains(from)) || std::holds_alternative<wire::Probe>(message))
        return m_handler.handle(from, std::move(message));
    Link& link = m_links[from];
    if (!link.isSound)
        return false;
    link.bytes += bytes;
    Held* const held =
        link.queue.emplace_back(std::make_shared<Held>(Held{std::move(message), bytes, isLoaded})).get();
    if (!isLoaded) {
        m_store.preload(
            {.reads = [this, held](StoreReader& reader) { m_handler.rehearse(reader, held->message); },
             .then =
                 [this, from, held] {
                     held->isLoaded = true;
                     handleAllDue(from);
                 },
             .owner = link.queue.back()});
    }
    handleAllDue(from);
    return !m_links.contains(from) || m_links.at(from).isSound;
}

void Inbox::flush(NodeId from)
{
    Queue& queue = m_links[from].queue;
    // The sender has told the clients of its forwarded writes that these failed, so later writes may exist.
    queue.remove_if([](const std::shared_ptr<Held>& held) {
        return !held->isLoaded || std::holds_alternative<wire::ForwardRequest>(held->message) ||
               std::holds_alternative<wire::LeadRequest>(held->message);
    });
    handleAllDue(from);
    m_links.erase(from);
}

bool Inbox::holdsSetOf(const Key& key) const
{
    const auto bringsIt = [&key]<class M>(const M& m) {
        if constexpr (isAnyOf<M, wire::WriteRequest>)
            return m.key == key;
        else if constexpr (isAnyOf<M, wire::WriteBatchRequest, wire::HandoffRequest>)
            return std::ranges::count(m.items, key, &wire::SyncRequest::Item::key) > 0;
        else
            return false;
    };
    return std::ranges::any_of(m_links, [&](const auto& link) {
        return std::ranges::any_of(link.second.queue,
                                   [&](const auto& held) { return std::visit(bringsIt, held->message); });
    });
}

Inbox::Queue::iterator Inbox::nextToHandle(Link& link)
{
    if (link.queue.size() > maxMessages || (link.bytes > maxBytes && link.queue.size() > 1))
        return link.queue.begin();
    Lane lastOpen = Lane::Control; // later lanes are blocked by an earlier message
    for (auto at = link.queue.begin(); at != link.queue.end(); ++at) {
        const Lane lane = laneOf((*at)->message);
        // A listing unites its replies, so one replica that lacks a delete would show the key.
        const bool followsWrites = std::holds_alternative<wire::KeysRequest>((*at)->message);
        if ((*at)->isLoaded && (followsWrites ? Lane::Write : lane) <= lastOpen)
            return at;
        if (lane == Lane::Control)
            break;
        if (lane != Lane::Read)
            lastOpen = std::min(lastOpen, lane == Lane::Repair ? Lane::Write : Lane::Read);
    }
    return link.queue.end();
}

// A handler may end the link, so no reference outlives it.
void Inbox::handleAllDue(NodeId from)
{
    for (auto found = m_links.find(from); found != m_links.end(); found = m_links.find(from)) {
        Link& link = found->second;
        const auto next = nextToHandle(link);
        if (next == link.queue.end()) {
            if (link.queue.empty() && link.isSound)
                m_links.erase(found);
            return;
        }
        wire::Message message = std::move((*next)->message);
        link.bytes -= (*next)->bytes;
        link.queue.erase(next);
        if (!m_handler.handle(from, std::move(message)))
            m_links[from] = {.queue = {}, .isSound = false};
    }
}

} // namespace ringmaster
