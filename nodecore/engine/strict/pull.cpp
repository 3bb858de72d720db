// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/pull.h"

#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/engine/ring/common_ranges.h"
#include "nodecore/engine/strict/lineage.h"
#include "nodecore/engine/strict/register.h"

#include <algorithm>
#include <chrono>
#include <memory>

namespace ringmaster::strict {

void Pull::beginAnew()
{
    const RingHistory& history = m_voter.electorate.history();
    m_view = m_voter.electorate.view();
    m_groups.clear();
    m_sources.clear();
    for (const auto& [id, term] : history.terms()) {
        for (const Slot slot : tokenSlots(term.ring, history.deciding())) {
            if (history.deciding().isPrimary(m_ports.peers.self(), slot))
                m_groups.insert(term.ring.preferenceList(slot));
        }
    }
    for (const Primaries& primaries : m_groups) {
        for (const NodeId node : primaries)
            m_sources.try_emplace(node);
    }
    Source& own = m_sources[m_ports.peers.self()];
    own.next.reset();
    own.isVoter = m_voter.electorate.isVoter();
}

void Pull::proceed(const std::function<bool(NodeId)>& sharesView)
{
    constexpr Duration replyTimeout = std::chrono::seconds(1);
    if (m_voter.electorate.view() == 0)
        return;
    if (m_view != m_voter.electorate.view())
        beginAnew();
    for (auto& [node, source] : m_sources) {
        const bool isDue = !source.askedAt || m_ports.clock.now() - *source.askedAt >= replyTimeout;
        if (source.next && !source.isStoring && isDue && sharesView(node))
            ask(node, source);
    }
}

// A repeated request keeps its id, so that a slow reply still counts.
void Pull::ask(NodeId node, Source& source)
{
    if (!source.next)
        return;
    if (source.asked.isNone())
        source.asked = m_ports.ids.next();
    source.askedAt = m_ports.clock.now();
    wire::PullRequest request{
        .id = source.asked, .view = m_view, .from = *source.next, .last = lastSlot, .held = {}};
    const Store& store = m_ports.store;
    for (int number = store.nextUsedSlot(request.from.slot.value);
         request.from.hasVotes && number <= request.last.value; number = store.nextUsedSlot(number + 1)) {
        const Slot slot{static_cast<quint16>(number)};
        request.held.push_back({slot, store.slotSummary(slot).hash});
        if (request.held.size() == wire::maxPulledSlots)
            request.last = slot;
    }
    m_ports.send(node, std::move(request));
}

void Pull::handle(NodeId from, const wire::PullReply& reply)
{
    const auto found = m_sources.find(from);
    if (found == m_sources.end() || reply.id.isNone() || found->second.asked != reply.id ||
        m_view != m_voter.electorate.view())
        return m_ports.ids.droppedAsUnknown(reply.id);
    found->second.asked = {};
    found->second.isStoring = true;
    found->second.isVoter = found->second.isVoter && reply.isVoter;
    // Later promises belong to the present view. Taking them would outbid its running rounds with each page.
    if (found->second.next == wire::PullRequest::Cursor())
        m_voter.promises.promiseForAllKeys(reply.highest);
    store(reply, [this, from, view = m_view, next = reply.next](bool isStored) {
        if (view != m_view)
            return;
        Source& source = m_sources.at(from);
        source.isStoring = false;
        if (!isStored)
            return;
        source.next = next;
        if (next)
            ask(from, source);
        else
            m_progressed();
    });
}

void Pull::store(const wire::PullReply& page, const std::function<void(bool)>& done)
{
    struct Writes {
        size_t left = 0;
        bool hasFailed = false;
    };
    const auto writes = std::make_shared<Writes>(Writes{page.items.size() + 1});
    const auto written = [this, writes, done](const Result<void>& result) {
        writes->hasFailed = writes->hasFailed || !result;
        if (--writes->left > 0)
            return;
        WriteBatch barrier;
        barrier.isSynced = true;
        m_ports.store.write(std::move(barrier), [writes, done](const Result<void>& synced) {
            done(synced && !writes->hasFailed);
        });
    };
    for (const auto& [key, ballot, isChosen, set] : page.items) {
        if (const Result<ProposalContents> contents = contentsOfProposal(key, set); !contents)
            written(std::unexpected(contents.error()));
        else
            m_voter.votes.copy(key, {ballot, isChosen, set}, contents->decoded, written);
    }
    m_voter.promises.whenDurable(m_voter.promises.highest(), written);
}

int Pull::votersHeardOf(const Primaries& primaries) const
{
    return static_cast<int>(std::ranges::count_if(primaries, [this](NodeId node) {
        const Source& source = m_sources.at(node);
        return !source.next && source.isVoter;
    }));
}

bool Pull::isGone(NodeId node) const
{
    const Member* member = m_ports.membership.table().find(node);
    return member != nullptr && isFormer(*member);
}

// Without a majority of voters, all primaries that are left hold whatever has survived.
bool Pull::isComplete() const
{
    const auto hasNoMore = [this](NodeId node) { return !m_sources.at(node).next || isGone(node); };
    return m_view != 0 && m_view == m_voter.electorate.view() &&
           std::ranges::all_of(m_groups, [&](const Primaries& primaries) {
               return votersHeardOf(primaries) >= majorityOf(primaries.size()) ||
                      std::ranges::all_of(primaries, hasNoMore);
           });
}

bool Pull::lacksMajority() const
{
    return std::ranges::any_of(m_groups, [this](const Primaries& primaries) {
        return std::ranges::count_if(primaries, [this](NodeId node) {
                   return isGone(node) && m_sources.at(node).next;
               }) >= majorityOf(primaries.size());
    });
}

} // namespace ringmaster::strict
