// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/pull_answer.h"

#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/strict/ordinary_register.h"

#include <algorithm>
#include <utility>

namespace ringmaster::strict {

namespace {

constexpr qsizetype enoughPageBytes = qsizetype{1024} * 1024;

bool isPulled(Slot slot, const SlotSummary& own, const wire::PullRequest& request)
{
    const auto held = std::ranges::lower_bound(request.held, slot, {}, &wire::PullRequest::HeldSlot::slot);
    return own.objects > 0 && (held == request.held.end() || held->slot != slot || held->hash != own.hash);
}

bool isAskersSlot(const Voter& voter, NodeId asker, Slot slot)
{
    return voter.electorate.history().deciding().isPrimary(asker, slot);
}

class PullPage {
public:
    PullPage(const Ports& ports, const Voter& voter, NodeId asker)
        : m_ports(ports)
        , m_voter(voter)
        , m_asker(asker)
    {}

    wire::PullReply reply;

    void listVotes(const std::optional<Key>& after)
    {
        const auto& votes = m_voter.votes.votes();
        for (auto vote = after ? votes.upper_bound(*after) : votes.begin(); vote != votes.end(); ++vote) {
            add(vote->first);
            if (isFull()) {
                reply.next = {.hasVotes = false, .slot = {}, .after = vote->first};
                return;
            }
        }
        reply.next = {.hasVotes = true, .slot = {}, .after = {}};
    }

    [[nodiscard]] bool listSlots(const wire::PullRequest& request)
    {
        Store& store = m_ports.store;
        int number = store.nextUsedSlot(request.from.slot.value);
        for (; number <= request.last.value && !isFull(); number = store.nextUsedSlot(number + 1)) {
            const Slot slot{static_cast<quint16>(number)};
            if (!isPulled(slot, store.slotSummary(slot), request) || !isAskersSlot(m_voter, m_asker, slot))
                continue;
            const Result<ObjectPage> page =
                store.scan({slot, slot == request.from.slot ? request.from.after : std::nullopt}, slot,
                           m_keysLeft, enoughPageBytes);
            if (!page)
                return false;
            for (const ObjectRecord& record : page->records) {
                m_bytes += record.bytes.size();
                if (m_ports.isStrict(record.key) || ballotIn(record.bytes) > 0)
                    add(record.key);
                else
                    --m_keysLeft; // no majority has decided the key
            }
            if (page->next) {
                reply.next = {.hasVotes = true, .slot = slot, .after = page->next->after};
                return true;
            }
        }
        if (number < slotCount)
            reply.next = {.hasVotes = true, .slot = Slot{static_cast<quint16>(number)}, .after = {}};
        return true;
    }

    bool isComplete() const { return m_isComplete; }

private:
    bool isFull() const { return m_keysLeft <= 0 || m_bytes >= enoughPageBytes; }

    void add(const Key& key)
    {
        --m_keysLeft;
        if (!m_voter.electorate.isPrimary(m_asker, key))
            return;
        const Result<Proposal> latest = m_voter.votes.latest(key);
        m_isComplete = m_isComplete && latest;
        if (!latest || latest->ballot == 0)
            return;
        m_bytes += latest->set.size();
        reply.items.push_back(
            {.key = key, .ballot = latest->ballot, .isChosen = latest->isChosen, .set = latest->set});
    }

    const Ports& m_ports;
    const Voter& m_voter;
    NodeId m_asker;
    int m_keysLeft = wire::maxVoteItems;
    qsizetype m_bytes = 0;
    bool m_isComplete = true;
};

} // namespace

// Votes come first. A vote that is chosen meanwhile is then found in its slot.
std::optional<wire::PullReply> answerPull(const Ports& ports, const Voter& voter, NodeId asker,
                                          const wire::PullRequest& request)
{
    if (request.view == 0 || request.view != voter.electorate.view())
        return std::nullopt;
    PullPage page(ports, voter, asker);
    if (!request.from.hasVotes)
        page.listVotes(request.from.after);
    else if (!page.listSlots(request))
        return std::nullopt;
    page.reply.id = request.id;
    page.reply.isVoter = voter.electorate.isVoter() && page.isComplete();
    page.reply.highest = voter.promises.highest();
    return std::move(page.reply);
}

void rehearsePull(StoreReader& reader, const Voter& voter, NodeId asker, const wire::PullRequest& request)
{
    if (request.view == 0 || request.view != voter.electorate.view() || !request.from.hasVotes)
        return;
    const auto isScanned = [&](Slot slot) {
        return isPulled(slot, reader.slotSummary(slot), request) && isAskersSlot(voter, asker, slot);
    };
    rehearseScans(reader, {.from = {request.from.slot, request.from.after},
                           .last = request.last,
                           .isScanned = isScanned,
                           .maxRecords = wire::maxVoteItems,
                           .maxBytes = 2 * enoughPageBytes});
}

} // namespace ringmaster::strict
