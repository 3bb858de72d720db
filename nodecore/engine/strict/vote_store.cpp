// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/vote_store.h"

#include "nodecore/engine/storage/checked_bytes.h"
#include "nodecore/engine/strict/ordinary_register.h"
#include "nodecore/engine/strict/register.h"

#include <optional>
#include <utility>

namespace ringmaster::strict {

namespace {

void countDown(QHash<Key, int>& counts, const Key& key)
{
    if (const auto count = counts.find(key); --*count == 0)
        counts.erase(count);
}

} // namespace

Result<QByteArrayList> VoteStore::load()
{
    constexpr int pageSize = 64;
    QByteArrayList damaged;
    for (QByteArray after;;) {
        const auto page = m_ports.store.sideScan(SideTable::Votes, after, pageSize);
        if (!page)
            return std::unexpected(page.error());
        if (page->empty())
            return damaged;
        for (const SideEntry& entry : *page) {
            if (!take(entry.name, entry.bytes))
                damaged.append(entry.name);
        }
        after = page->back().name;
    }
}

std::optional<VoteStore::Vote> VoteStore::decode(const QByteArray& name, const QByteArray& entry)
{
    const Result<Key> key = Key::fromBytes(name);
    ByteReader from = checkedReader(name, entry);
    Vote vote{.proposal = {.ballot = from.varint(), .set = from.bytes(wire::maxSetBytes)},
              .version = from.varint()};
    if (!key || from.failed())
        return std::nullopt;
    vote.proposal.isChosen = !vote.isOpen();
    const Result<ProposalContents> contents = contentsOfProposal(*key, vote.proposal.set);
    vote.hasValue = contents && contents->decoded.set.hasValue();
    vote.isOrdinary = ballotIn(vote.proposal.set) == vote.proposal.ballot;
    return vote;
}

bool VoteStore::take(const QByteArray& name, const QByteArray& entry)
{
    std::optional<Vote> vote = decode(name, entry);
    if (!vote)
        return false;
    const Key key = *Key::fromBytes(name);
    vote->since = m_ports.clock.now();
    vote->isStored = !m_writing.contains(key);
    m_votes.insert_or_assign(key, std::move(*vote));
    return true;
}

const VoteStore::Vote* VoteStore::openVote(const Key& key) const
{
    const auto found = m_votes.find(key);
    return found != m_votes.end() && found->second.isOpen() ? &found->second : nullptr;
}

Result<Proposal> VoteStore::latest(const Key& key) const
{
    const Result<QByteArray> copy = m_ports.replica.read(key);
    if (!copy)
        return std::unexpected(copy.error());
    Proposal chosen{.ballot = numberIn(key, *copy), .set = *copy};
    const auto found = m_votes.find(key);
    if (found == m_votes.end() || found->second.proposal.ballot <= chosen.ballot)
        return chosen;
    const Vote& vote = found->second;
    if (vote.isOpen())
        return vote.proposal;
    if (vote.version == chosen.ballot)
        chosen.ballot = vote.proposal.ballot;
    return chosen;
}

bool VoteStore::hasReached(const Key& key, quint64 number) const
{
    const Result<QByteArray> copy = m_ports.replica.read(key);
    return copy && numberIn(key, *copy) >= number;
}

quint64 VoteStore::ballotOf(const Key& key) const
{
    const auto found = m_votes.find(key);
    return found == m_votes.end() ? 0 : found->second.proposal.ballot;
}

quint64 VoteStore::numberIn(const Key& key, QByteArrayView set) const
{
    return m_ports.isStrict(key) ? versionIn(set) : ballotIn(set);
}

// A ballot above the version's number finishes a version that an earlier round has proposed.
void VoteStore::accept(const Key& key, Proposal proposal, bool hasValue, Store::WriteDone done)
{
    const quint64 version = m_ports.isStrict(key)
                                ? versionIn(proposal.set)
                                : SiblingSet::counterIn(proposal.set, firstMajorityActor, lastMajorityActor);
    const IfFull ifFull = proposal.ballot > version ? IfFull::Lend : IfFull::Refuse;
    vote(key, std::move(proposal), hasValue, ifFull, std::move(done));
}

// Only the chosen version closes an open vote for an earlier one.
void VoteStore::learn(const Key& key, quint64 ballot, const DecodedSet& chosen, Store::WriteDone done)
{
    const Vote* open = openVote(key);
    merge(key, ballot, chosen, open != nullptr && open->isStored ? IfFull::Lend : IfFull::Refuse,
          std::move(done));
}

// In the usual case the synced version in the replica is the vote. Until then, the vote is only in memory.
void VoteStore::complete(const Key& key, quint64 ballot, const DecodedSet& proposed, Store::WriteDone done)
{
    const Proposal proposal{.ballot = ballot, .isChosen = false, .set = proposed.bytes};
    const bool hasValue = proposed.set.hasValue();
    if (m_votes.contains(key) || isStoreFull())
        return accept(key, proposal, hasValue,
                      [this, key, ballot, proposed, done](const Result<void>& stored) {
                          stored ? learn(key, ballot, proposed, done) : done(stored);
                      });
    m_votes.emplace(key, Vote{.proposal = proposal,
                              .version = ballot,
                              .since = m_ports.clock.now(),
                              .hasValue = hasValue,
                              .isOrdinary = true});
    WriteBatch batch;
    batch.isSynced = true;
    ++m_learning[key];
    m_ports.replica.merger().mergeIn(std::move(batch), key, proposed,
                                     [this, key, ballot, done = std::move(done)](const Result<void>& merged) {
                                         countDown(m_learning, key);
                                         if (ballotOf(key) == ballot && !m_writing.contains(key))
                                             m_votes.erase(key);
                                         done(merged);
                                     });
}

void VoteStore::copy(const Key& key, Proposal proposal, const DecodedSet& decoded, Store::WriteDone done)
{
    const bool hasValue = decoded.set.hasValue();
    if (proposal.isChosen)
        merge(key, proposal.ballot, decoded, hasValue ? IfFull::Lend : IfFull::Refuse, std::move(done));
    else
        vote(key, std::move(proposal), hasValue, IfFull::Lend, std::move(done));
}

// A vote that the key has already is written again, unless it is stored: its first batch may still be
// refused.
void VoteStore::vote(const Key& key, Proposal proposal, bool hasValue, IfFull ifFull, Store::WriteDone done)
{
    std::optional<Vote> next;
    if (proposal.ballot > ballotOf(key)) {
        const quint64 version = numberIn(key, proposal.set);
        const bool isOrdinary = ballotIn(proposal.set) == proposal.ballot;
        next = Vote{.proposal = std::move(proposal),
                    .version = version,
                    .since = m_ports.clock.now(),
                    .hasValue = hasValue,
                    .isOrdinary = isOrdinary};
    } else if (const auto held = m_votes.find(key); held != m_votes.end() && !held->second.isStored) {
        next = held->second;
    }
    WriteBatch batch;
    if (next) {
        const bool needsRoom =
            next->hasValue && !(isStoreFull() && takeReserve(key, next->proposal.set, ifFull, done));
        batch = hold(key, std::move(*next));
        batch.side.front().holdsValue = needsRoom;
    }
    batch.isSynced = true;
    write(key, std::move(batch), std::move(done));
}

// The vote stays until the merge has succeeded, because a full disk may refuse the merge.
void VoteStore::merge(const Key& key, quint64 ballot, const DecodedSet& chosen, IfFull ifFull,
                      Store::WriteDone done)
{
    const auto held = m_votes.find(key);
    const bool isHeld = held != m_votes.end() && held->second.proposal.ballot == ballot;
    if (isHeld)
        held->second.proposal.isChosen = true;
    const quint64 version = numberIn(key, chosen.bytes);
    WriteBatch batch;
    batch.isRestoring =
        isStoreFull() && !hasReached(key, version) && takeReserve(key, chosen.bytes, ifFull, done);
    // In the usual case one batch moves the version from the votes into the replica.
    const bool removesVote = isHeld && ballot == version && !m_writing.contains(key);
    if (removesVote)
        batch.remove(SideTable::Votes, key.bytes());
    Store::WriteDone closeVote = [this, key, ballot, version, removesVote,
                                  done = std::move(done)](const Result<void>& merged) {
        countDown(m_learning, key);
        if (!merged || ballotOf(key) > ballot)
            return done(merged);
        if (ballot > version)
            return write(key, hold(key, {{.ballot = ballot, .set = {}}, version, m_ports.clock.now()}), done);
        if (removesVote)
            m_votes.erase(key);
        else
            drop(key);
        done({});
    };
    ++m_learning[key];
    m_ports.replica.merger().mergeIn(std::move(batch), key, chosen, std::move(closeVote));
}

bool VoteStore::isStoreFull()
{
    const StoreHealth::State state = m_ports.store.health().state;
    if (state == StoreHealth::State::Ok)
        m_reserve.storeHasRoom();
    return state == StoreHealth::State::ReadOnly;
}

bool VoteStore::takeReserve(const Key& key, const QByteArray& set, IfFull ifFull, Store::WriteDone& done)
{
    const quint64 version = numberIn(key, set);
    const Vote* held = openVote(key);
    const bool isHeld =
        (held != nullptr && held->isStored && held->version == version) || hasReached(key, version);
    if (!(isHeld ? m_reserve.admitHeld(set.size())
                 : ifFull == IfFull::Lend && m_reserve.admitNew(set.size())))
        return false;
    done = [this, bytes = set.size(), done = std::move(done)](const Result<void>& stored) {
        m_reserve.release(bytes);
        done(stored);
    };
    return true;
}

void VoteStore::drop(const Key& key)
{
    if (m_votes.erase(key) == 0)
        return;
    WriteBatch batch;
    batch.remove(SideTable::Votes, key.bytes());
    write(key, std::move(batch), [](const Result<void>&) {});
}

WriteBatch VoteStore::hold(const Key& key, Vote vote)
{
    ByteWriter entry(vote.proposal.set.size() + 32);
    entry.varint(vote.proposal.ballot);
    entry.bytes(vote.proposal.set);
    entry.varint(vote.version);
    m_votes.insert_or_assign(key, std::move(vote));
    WriteBatch batch;
    batch.put(SideTable::Votes, key.bytes(), withChecksum(key.bytes(), entry));
    return batch;
}

// After a refused batch the memory returns to what the store has.
void VoteStore::write(const Key& key, WriteBatch batch, Store::WriteDone done)
{
    ++m_writing[key];
    m_ports.store.write(std::move(batch), [this, key, done = std::move(done)](const Result<void>& stored) {
        countDown(m_writing, key);
        if (!stored) {
            if (const auto entry = m_ports.store.side(SideTable::Votes, key.bytes()); entry && *entry)
                take(key.bytes(), **entry);
            else if (entry)
                m_votes.erase(key);
        } else if (const auto held = m_votes.find(key); held != m_votes.end() && !m_writing.contains(key)) {
            held->second.isStored = true;
            held->second.since = m_ports.clock.now();
        }
        done(stored);
    });
}

} // namespace ringmaster::strict
