// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/reaping/tombstone_reaper.h"

#include "nodecore/base/mutant.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr size_t maxItemsPerCheck = wire::maxReapItems;
constexpr qsizetype maxKeyBytesPerCheck = ReapVoter::maxKeyBytes / 2; // the last key may exceed it

} // namespace

TombstoneReaper::TombstoneReaper(Ports ports, ReapVoter::Callbacks callbacks, ReapRules rules)
    : m_ports(ports)
    , m_rules(rules)
    , m_voter({ports.transport, ports.store, ports.hints, ports.replica, ports.peers, ports.ids},
              std::move(callbacks))
    , m_scan({.clock = ports.clock,
              .timers = ports.timers,
              .store = ports.store,
              .ages = ports.ages,
              .peers = ports.peers},
             {.offer = std::bind_front(&TombstoneReaper::take, this),
              .makeRoom =
                  [this] {
                      advance();
                      return hasRoom();
                  },
              .resting = [this] { scanRests(); }})
{}

void TombstoneReaper::start()
{
    if (isEnabled())
        m_scan.start();
}

bool TombstoneReaper::take(const ObjectRecord& tombstone, MonoTime due)
{
    if (m_taken.contains(tombstone.key))
        return false;
    m_taken.insert(tombstone.key);
    if (m_batches.empty() || m_batches.back().stage != Stage::Filling)
        m_batches.emplace_back();
    Batch& batch = m_batches.back();
    batch.request.items.push_back({tombstone.key, recordHash(tombstone.key, tombstone.bytes)});
    batch.keyBytes += tombstone.key.bytes().size();
    batch.due = std::max(batch.due, due);
    if (batch.request.items.size() >= maxItemsPerCheck || batch.keyBytes >= maxKeyBytesPerCheck)
        batch.stage = Stage::Filled;
    return true;
}

// False while a full batch waits for an open one to end.
bool TombstoneReaper::hasRoom() const
{
    return m_batches.size() <= maxOpenBatches || m_batches[maxOpenBatches].stage == Stage::Filling;
}

void TombstoneReaper::scanRests()
{
    if (m_scan.backlog().items == 0)
        m_waitsFor.clear();
    if (!m_batches.empty() && m_batches.size() <= maxOpenBatches && m_batches.back().stage == Stage::Filling)
        m_batches.back().stage = Stage::Filled;
    advance();
}

void TombstoneReaper::advance()
{
    while (!m_batches.empty() && m_batches.front().stage == Stage::Ended)
        m_batches.pop_front();
    for (size_t i = 0; i < std::min(m_batches.size(), maxOpenBatches); ++i) {
        Batch& batch = m_batches[i];
        if (batch.stage == Stage::Filled)
            ask(batch, Stage::FirstCheck);
        else if (batch.stage == Stage::Quiet && endOfQuiet(batch) <= m_ports.clock.now())
            ask(batch, Stage::SecondCheck);
    }
}

void TombstoneReaper::advanceSoon()
{
    m_ports.timers.startAt(m_ports.clock.now(), [this] { advance(); });
}

// Every member holds the open batches in memory, so a fixed pause would bound the rate. The proof needs none.
MonoTime TombstoneReaper::endOfQuiet(const Batch& batch) const
{
    return (hasRoom() ? batch.agreed : batch.due) + m_rules.quiet;
}

TombstoneReaper::Batch* TombstoneReaper::batchOf(wire::RequestId check)
{
    const auto found = std::ranges::find_if(m_batches, [check](const Batch& batch) {
        return batch.request.id == check && !batch.waitingFor.empty();
    });
    return found == m_batches.end() ? nullptr : &*found;
}

void TombstoneReaper::ask(Batch& batch, Stage check)
{
    if (m_ports.peers.rings().isChanging())
        return abandon(batch, QStringLiteral("the ring is changing"));
    wire::ReapCheckRequest& request = batch.request;
    request.firstId = request.id;
    request.id = m_ports.ids.next();
    request.ringDigest = m_voter.view();
    batch.stage = check;
    batch.clear.assign(request.items.size(), true);
    if (isMutant(Mutant::ReapTooEarly)) {
        batch.stage = Stage::SecondCheck;
        return concludeCheck(batch);
    }
    const std::vector<NodeId> members = m_voter.members();
    batch.waitingFor = {members.begin(), members.end()};
    batch.replyTimer = m_ports.timers.startAt(m_ports.clock.now() + replyTimeout, [this, &batch] {
        abandon(batch,
                QStringLiteral("%1 did not answer").arg(m_ports.peers.nameOf(*batch.waitingFor.begin())));
    });
    const QByteArray message = wire::encode(request);
    for (const NodeId member : members) {
        if (member != m_ports.peers.self() && m_ports.transport.send(member, message) != SendResult::Queued)
            return abandon(batch, QStringLiteral("%1 cannot be reached").arg(m_ports.peers.nameOf(member)));
    }
    if (request.round == 0 || members.size() == 1)
        castOwnVote(request);
}

void TombstoneReaper::castOwnVote(const wire::ReapCheckRequest& request)
{
    const NodeId self = m_ports.peers.self();
    const auto rehearse = [this, items = request.items](StoreReader& reader) {
        for (const Item& item : items)
            m_ports.replica.rehearseRead(reader, item.key);
    };
    m_preloader.load(rehearse, [this, self, request] {
        if (batchOf(request.id) != nullptr)
            vote(self, request,
                 [this, self, id = request.id](const ReapVoter::Vote& own) { voted(self, id, own); });
    });
}

void TombstoneReaper::vote(NodeId asker, const wire::ReapCheckRequest& request,
                           const ReapVoter::VoteDone& done)
{
    if (request.firstId.isNone())
        return m_voter.voteFirst(asker, request.id, request.ringDigest, request.items, done);
    const ReapVoter::Vote second =
        m_voter.voteSecond(asker, request.firstId, request.ringDigest, request.items);
    if (!second || request.round == 0)
        return done(second);
    m_ports.rounds.vote(request.round, [second, done](const Result<void>& stored) {
        done(stored ? second : std::unexpected(stored.error()));
    });
}

// Returns 0 if this node is the only member: a lone node does not number its rounds.
quint64 TombstoneReaper::nextRound(quint64 highestOfVoters) const
{
    std::vector<NodeId> others = m_voter.members();
    std::erase(others, m_ports.peers.self());
    if (others.empty())
        return 0;
    return std::max(highestOfVoters, m_ports.rounds.highestRound()) + 1;
}

// The second check waits until its number is durable. Nothing else ends the batch meanwhile.
void TombstoneReaper::proposeRound(Batch& batch)
{
    batch.request.round = nextRound(batch.highestRound);
    if (batch.request.round == 0) {
        batch.stage = Stage::Quiet;
        return;
    }
    batch.stage = Stage::Proposing;
    m_ports.rounds.propose(batch.request.round, [this, &batch](const Result<void>& stored) {
        if (!stored)
            return abandon(batch, stored.error().message);
        batch.stage = Stage::Quiet;
        advanceSoon();
    });
}

void TombstoneReaper::handle(NodeId from, const wire::ReapCheckRequest& request)
{
    // If the reply is lost, the leader gives up after its replyTimeout.
    const auto done = [this, from, to = wire::replyTo(request)](const ReapVoter::Vote& vote) {
        wire::ReapCheckReply reply{to, std::nullopt, {}};
        if (vote)
            reply.clear.assign(vote->begin(), vote->end());
        else
            reply.error = vote.error();
        reply.highestRound = m_ports.rounds.highestRound();
        (void)m_ports.transport.send(from, wire::encode(reply));
    };
    vote(from, request, done);
}

void TombstoneReaper::handle(NodeId from, const wire::ReapCheckReply& reply)
{
    Batch* const batch = batchOf(reply.to.id);
    if (batch == nullptr)
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    if (wire::replyTo(batch->request) != reply.to || !batch->waitingFor.contains(from))
        return m_ports.ids.droppedAsMismatched();
    batch->highestRound = std::max(batch->highestRound, reply.highestRound);
    if (reply.error)
        voted(from, reply.to.id, std::unexpected(*reply.error));
    else
        voted(from, reply.to.id, std::vector<bool>(reply.clear.begin(), reply.clear.end()));
}

void TombstoneReaper::voted(NodeId member, wire::RequestId check, const ReapVoter::Vote& vote)
{
    Batch* const batch = batchOf(check);
    if (batch == nullptr || batch->waitingFor.erase(member) == 0)
        return;
    if (!vote || vote->size() != batch->clear.size())
        return abandon(*batch, vote ? QStringLiteral("a vote was malformed") : vote.error().message);
    for (size_t i = 0; i < vote->size(); ++i) {
        if (!(*vote)[i] && batch->clear[i]) {
            batch->clear[i] = false;
            batch->objection =
                QStringLiteral("%1 holds another version of some keys").arg(m_ports.peers.nameOf(member));
        }
    }
    if (batch->waitingFor.empty())
        concludeCheck(*batch);
    else if (batch->request.round != 0 && batch->waitingFor == std::set{m_ports.peers.self()})
        castOwnVote(batch->request); // last; see ReapRounds::propose()
}

void TombstoneReaper::concludeCheck(Batch& batch)
{
    m_ports.timers.cancel(batch.replyTimer);
    m_waitsFor = batch.objection;
    std::vector<Item>& agreed = batch.request.items;
    const std::vector<Item> asked = std::exchange(agreed, {});
    for (size_t i = 0; i < asked.size(); ++i) {
        if (batch.clear[i])
            agreed.push_back(asked[i]);
        else
            m_taken.remove(asked[i].key);
    }
    if (agreed.empty())
        return end(batch);
    if (batch.stage == Stage::FirstCheck) {
        batch.agreed = m_ports.clock.now();
        return proposeRound(batch);
    }
    const quint64 reapedBefore = m_reaped;
    reapEverywhere({agreed, batch.request.round});
    m_scan.noteReaped(m_reaped - reapedBefore);
    // The scan finds these tombstones until their removal is durable.
    m_ports.store.write({}, [this, reaped = std::exchange(agreed, {})](const Result<void>&) {
        for (const Item& item : reaped)
            m_taken.remove(item.key);
    });
    end(batch);
}

void TombstoneReaper::reapEverywhere(const wire::ReapRequest& request)
{
    const QByteArray message = wire::encode(request);
    for (const NodeId member : m_voter.members()) {
        if (member != m_ports.peers.self())
            (void)m_ports.transport.send(member,
                                         message); // if it is lost, anti-entropy restores the tombstone here
    }
    removeLocally(request);
}

// Without all votes the result is unknown, so the items start again with a first vote in the scan's next
// pass.
void TombstoneReaper::abandon(Batch& batch, const QString& waitsFor)
{
    m_ports.timers.cancel(batch.replyTimer);
    m_waitsFor = waitsFor;
    m_scan.onlyCountUntilRest();
    end(batch);
}

void TombstoneReaper::end(Batch& batch)
{
    for (const Item& item : batch.request.items)
        m_taken.remove(item.key);
    batch.request.items.clear();
    batch.waitingFor.clear();
    batch.stage = Stage::Ended;
    advanceSoon();
}

void TombstoneReaper::handle(NodeId /*from*/, const wire::ReapRequest& request)
{
    removeLocally(request);
}

void TombstoneReaper::removeLocally(const wire::ReapRequest& request)
{
    m_ports.rounds.noteReaped(request.round);
    std::vector<Replica::Reaped> keys;
    std::vector<HintStore::HintNumber> hints;
    for (const Item& item : request.items) {
        if (const auto numbers = m_voter.hintsThatGoWith(item)) {
            keys.push_back({item.key, item.hash});
            hints.insert(hints.end(), numbers->begin(), numbers->end());
        }
    }
    if (!hints.empty())
        m_ports.hints.forget(hints, [](const Result<void>&) {}); // refused: they spread the tombstone again
    m_reaped += m_ports.replica.reap(keys);
}

ReapProgress TombstoneReaper::progressOf(const Item& tombstone) const
{
    if (!isEnabled())
        return {ReapStage::Off};
    const MonoTime now = m_ports.clock.now();
    for (const Batch& batch : m_batches) {
        if (std::ranges::count(batch.request.items, tombstone) == 0)
            continue;
        const bool isBetweenChecks = batch.stage == Stage::Proposing || batch.stage == Stage::Quiet;
        if (isBetweenChecks && now < endOfQuiet(batch))
            return {ReapStage::Quiet, endOfQuiet(batch) - now};
        return {.stage = batch.stage <= Stage::FirstCheck ? ReapStage::FirstVote : ReapStage::SecondVote,
                .notVoted = {batch.waitingFor.begin(), batch.waitingFor.end()}};
    }
    const QByteArray set = m_ports.replica.read(tombstone.key).value_or(QByteArray());
    if (set.isEmpty() || SiblingSet::hasValue(set))
        return {ReapStage::Unnoticed};
    const MonoTime due = m_ports.ages.dueTime(tombstone.key, set);
    return now < due ? ReapProgress{ReapStage::Waiting, due - now} : ReapProgress{ReapStage::FirstVote};
}

void TombstoneReaper::linkLost(NodeId peer)
{
    m_voter.linkLost(peer);
    // A member that has given its second vote may return with another store, which has not.
    for (Batch& batch : m_batches) {
        if (batch.stage == Stage::SecondCheck || batch.waitingFor.contains(peer))
            abandon(batch, QStringLiteral("%1 cannot be reached").arg(m_ports.peers.nameOf(peer)));
    }
}

} // namespace ringmaster
