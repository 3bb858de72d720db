// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/vote_store.h"

#include "nodecore/engine/storage/checked_bytes.h"
#include "nodecore/engine/strict/register.h"

#include <utility>

namespace ringmaster::strict {

Result<QByteArrayList> VoteStore::load()
{
    constexpr int pageSize = 64;
    QByteArrayList damaged;
    for (QByteArray after;;) {
        const auto page = m_ports.store.sideScan(SideTable::Votes, after, pageSize);
        if (!page)
            return tl::make_unexpected(page.error());
        if (page->empty())
            return damaged;
        for (const SideEntry& entry : *page) {
            if (!take(entry.name, entry.bytes))
                damaged.append(entry.name);
        }
        after = page->back().name;
    }
}

bool VoteStore::take(const QByteArray& name, const QByteArray& entry)
{
    const Result<Key> key = Key::fromBytes(name);
    ByteReader from = checkedReader(name, entry);
    Vote vote{.proposal = {.ballot = from.varint(), .set = from.bytes(wire::maxSetBytes)},
              .version = from.varint(),
              .since = m_ports.clock.now()};
    vote.proposal.isChosen = !vote.isOpen();
    if (!key || from.failed())
        return false;
    m_votes.insert_or_assign(*key, std::move(vote));
    return true;
}

Result<Proposal> VoteStore::latest(const Key& key) const
{
    const Result<QByteArray> copy = m_ports.replica.read(key);
    if (!copy)
        return tl::make_unexpected(copy.error());
    Proposal chosen{.ballot = versionIn(*copy), .set = *copy};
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

bool VoteStore::isSuperseded(const Key& key, const Vote& vote) const
{
    const Result<QByteArray> copy = m_ports.replica.read(key);
    return copy && versionIn(*copy) >= vote.proposal.ballot;
}

quint64 VoteStore::ballotOf(const Key& key) const
{
    const auto found = m_votes.find(key);
    return found == m_votes.end() ? 0 : found->second.proposal.ballot;
}

// A vote that the key has already is written again, because its first batch may still be refused.
void VoteStore::accept(const Key& key, Proposal proposal, bool hasValue, Store::WriteDone done)
{
    WriteBatch batch;
    if (proposal.ballot > ballotOf(key)) {
        const quint64 version = versionIn(proposal.set);
        batch = hold(key, {std::move(proposal), version, m_ports.clock.now()});
    } else if (const auto held = m_votes.find(key); held != m_votes.end()) {
        batch = hold(key, held->second);
    }
    if (!batch.side.empty())
        batch.side.front().holdsValue = hasValue;
    batch.isSynced = true;
    write(key, std::move(batch), std::move(done));
}

// The vote stays until the merge has succeeded: a full disk would refuse only the merge.
void VoteStore::learn(const Key& key, const Proposal& chosen, Store::WriteDone done)
{
    if (const auto vote = m_votes.find(key);
        vote != m_votes.end() && vote->second.proposal.ballot == chosen.ballot)
        vote->second.proposal.isChosen = true;
    ++m_learning;
    m_ports.replica.merge(
        key, chosen.set,
        [this, key, ballot = chosen.ballot, version = versionIn(chosen.set),
         done = std::move(done)](const Result<void>& merged) {
            --m_learning;
            if (!merged || ballotOf(key) > ballot)
                return done(merged);
            if (ballot > version)
                return write(key, hold(key, {{.ballot = ballot, .set = {}}, version, m_ports.clock.now()}),
                             done);
            drop(key);
            done({});
        });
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
    m_ports.store.write(std::move(batch), [this, key, done = std::move(done)](const Result<void>& stored) {
        if (!stored) {
            if (const auto entry = m_ports.store.side(SideTable::Votes, key.bytes()); entry && *entry)
                take(key.bytes(), **entry);
            else if (entry)
                m_votes.erase(key);
        }
        done(stored);
    });
}

} // namespace ringmaster::strict
