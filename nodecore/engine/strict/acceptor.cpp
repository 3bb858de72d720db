// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/acceptor.h"

#include "nodecore/engine/strict/lineage.h"
#include "nodecore/engine/strict/register.h"
#include "nodecore/engine/version/checksum.h"

#include <algorithm>
#include <vector>

namespace ringmaster::strict {

using wire::Phase;
using wire::Verdict;

void Acceptor::handle(NodeId from, const wire::VoteRequest& request)
{
    constexpr qsizetype mostBytesRead = qsizetype{16} * 1024 * 1024;
    qsizetype bytesRead = 0;
    for (const Item& item : request.items) {
        if (m_storing.contains({from, item.round}))
            continue; // a repetition; a refusal of it could overtake the vote
        if (item.phase == Phase::Learn)
            learn(from, item);
        else if (!m_voter.electorate.isVoter())
            refuse(from, item, Verdict::Recovering);
        else if (item.view == 0 || item.view != m_voter.electorate.view())
            refuse(from, item, Verdict::OtherView);
        else if (item.phase >= Phase::Accept)
            accept(from, item);
        else if (bytesRead > mostBytesRead)
            refuse(from, item, Verdict::Busy);
        else
            bytesRead += report(from, item);
    }
}

void Acceptor::refuse(NodeId from, const Item& item, Verdict verdict)
{
    m_replies.add(from, {item.round, item.key, verdict});
}

Store::WriteDone Acceptor::replyOnceStored(NodeId from, wire::VoteReply::Item reply)
{
    m_storing.emplace(from, reply.round);
    return [this, from, reply = std::move(reply)](const Result<void>& stored) mutable {
        m_storing.erase({from, reply.round});
        if (!stored)
            reply.verdict = Verdict::NotStored;
        m_replies.add(from, std::move(reply));
    };
}

// A range must lie wholly above the promise, so no two proposers get a majority for the same number.
qsizetype Acceptor::report(NodeId from, const Item& item)
{
    const Result<Proposal> latest = m_voter.votes.latest(item.key);
    std::optional<wire::VoteReply::Item> found = latest ? replyWith(*latest, item) : std::nullopt;
    if (!found) {
        refuse(from, item, Verdict::Damaged);
        return 0;
    }
    Promises& promises = m_voter.promises;
    promises.observe(latest->ballot);
    wire::VoteReply::Item reply = std::move(*found);
    if (item.phase == Phase::Read) {
        m_replies.add(from, std::move(reply));
    } else if (item.range.first <= std::max(promises.promised(item.key), latest->ballot)) {
        refuse(from, item, Verdict::Outbid);
    } else {
        for (const quint64 name : item.names) {
            if (const wire::Receipt* receipt = m_receipts.find(name))
                reply.receipts.push_back(*receipt);
        }
        promises.promise(item.key, item.range.last);
        promises.whenDurable(item.range.last, replyOnceStored(from, std::move(reply)));
    }
    return latest->set.size();
}

// The copy and the vote stay apart: a proposal that is never chosen must not remove the versions that it
// covers.
std::optional<wire::VoteReply::Item> Acceptor::replyWith(const Proposal& latest, const Item& item) const
{
    wire::VoteReply::Item reply{.round = item.round,
                                .key = item.key,
                                .ballot = latest.ballot,
                                .isChosen = latest.isChosen,
                                .set = latest.ballot > item.ballot ? latest.set : QByteArray()};
    if (!item.knownCopy) {
        reply.dueVersion = dueVersionOf(item.key, latest.set);
        return reply;
    }
    const bool isCopy = m_voter.votes.openVote(item.key) == nullptr && !m_ports.hints.holds(item.key);
    const Result<QByteArray> copy =
        isCopy ? latest.set : m_ports.replica.ownWithHints(m_ports.replica.slot(item.key), item.key);
    if (!copy)
        return std::nullopt;
    if (isCopy)
        reply.set.clear();
    if (checksumOf(*copy) != item.knownCopy)
        reply.copy = *copy;
    return reply;
}

quint64 Acceptor::dueVersionOf(const Key& key, const QByteArray& set) const
{
    if (set.isEmpty() || !SiblingSet::hasExpiry(set))
        return 0;
    const std::vector<Dot> due = m_ports.replica.expiries().dueValuesOf(key);
    const auto strict = std::ranges::find(due, strictActor, &Dot::actor);
    return strict == due.end() ? 0 : strict->counter;
}

void Acceptor::accept(NodeId from, const Item& item)
{
    if (item.range.last < m_voter.promises.promised(item.key))
        return refuse(from, item, Verdict::Outbid);
    const Result<ProposalContents> contents = contentsOfProposal(item.key, item.set);
    if (!contents)
        return refuse(from, item, Verdict::Damaged);
    m_voter.promises.promise(item.key, item.range.last);
    Store::WriteDone done = replyOnceStored(from, {item.round, item.key});
    if (item.phase == Phase::Accept)
        return m_voter.votes.accept(item.key, {.ballot = item.ballot, .isChosen = false, .set = item.set},
                                    contents->decoded.set.hasValue(), std::move(done));
    if (const std::vector<wire::Receipt>& receipts = contents->lineage.receipts(); !receipts.empty())
        done = [this, receipts, reply = std::move(done)](const Result<void>& chosen) {
            if (chosen)
                remember(receipts);
            reply(chosen);
        };
    m_voter.votes.complete(item.key, item.ballot, contents->decoded, std::move(done));
}

void Acceptor::remember(const std::vector<wire::Receipt>& receipts)
{
    for (const wire::Receipt& receipt : receipts)
        m_receipts.set(receipt.name, receipt);
}

// A Learn that fails leaves the vote open, for the Finisher or for anti-entropy.
void Acceptor::learn(NodeId from, const Item& item)
{
    const auto decline = [&](Verdict verdict) {
        if (!item.round.isNone())
            refuse(from, item, verdict);
    };
    const auto& votes = m_voter.votes.votes();
    const auto vote = votes.find(item.key);
    const bool isHeld = vote != votes.end() && vote->second.proposal.ballot == item.ballot;
    if (!isHeld && item.set.isEmpty())
        return decline(Verdict::Outbid); // another round has ended the vote; the proposer then sends the set
    const Result<ProposalContents> contents =
        contentsOfProposal(item.key, isHeld ? vote->second.proposal.set : item.set);
    if (!contents || !m_voter.electorate.isPrimary(m_ports.peers.self(), item.key))
        return decline(contents ? Verdict::Busy : Verdict::Damaged);
    remember(contents->lineage.receipts());
    m_voter.votes.learn(item.key, item.ballot, contents->decoded,
                        item.round.isNone() ? [](const Result<void>&) {}
                                            : replyOnceStored(from, {item.round, item.key}));
}

} // namespace ringmaster::strict
