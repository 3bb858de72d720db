// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/reaping/tombstone_reaper.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/wire/hello.h"
#include "nodecore/engine/wire/numbered_rounds.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr size_t maxItemsPerCheck = 512;
constexpr qsizetype maxKeyBytesPerCheck = ReapVoter::maxKeyBytes / 2; // the last key may exceed it
// A scan takes several steps, with pauses for the clients' requests.
constexpr int stepsPerScan = 20;
constexpr int recordsPerStep = 250;
constexpr qsizetype bytesPerStep = 1024 * 1024; // the last record may exceed it
constexpr Duration betweenSteps = std::chrono::milliseconds(5);

} // namespace

TombstoneReaper::TombstoneReaper(Ports ports, ReapVoter::Callbacks callbacks, ReapRules rules)
    : m_ports(ports)
    , m_rules(rules)
    , m_voter({ports.transport, ports.store, ports.hints, ports.replica, ports.peers, ports.ids},
              std::move(callbacks))
{}

void TombstoneReaper::start()
{
    if (isEnabled())
        scanAfter(scanInterval, stepsPerScan);
}

void TombstoneReaper::scanAfter(Duration pause, int steps)
{
    m_ports.timers.startAt(m_ports.clock.now() + pause, [this, steps] {
        m_preloader.load([this](StoreReader& reader) { rehearseScanStep(reader); },
                         [this, steps] {
                             if (scanStep() && steps > 1)
                                 return scanAfter(betweenSteps, steps - 1);
                             startNextCheck();
                             start();
                         });
    });
}

bool TombstoneReaper::isScanned(Slot slot) const
{
    const SlotSummary held = m_ports.store.slotSummary(slot);
    return held.objects != held.live && leads(slot);
}

void TombstoneReaper::rehearseScanStep(StoreReader& reader) const
{
    if (const SlotSummary all = m_ports.store.totals(); all.objects != all.live)
        rehearseScans(reader, {.from = m_next,
                               .isScanned = [this](Slot slot) { return isScanned(slot); },
                               .maxRecords = recordsPerStep,
                               .maxBytes = bytesPerStep});
}

// Continues the scan of this node's store where the last call stopped. Returns true if more can be read now.
bool TombstoneReaper::scanStep()
{
    Store& store = m_ports.store;
    if (const SlotSummary all = store.totals(); all.objects == all.live) {
        m_watched.clear();
        m_waitsFor.clear();
        return false;
    }
    int recordsLeft = recordsPerStep;
    qsizetype bytesLeft = bytesPerStep;
    for (int at = store.nextUsedSlot(m_next.slot.value); at < slotCount; at = store.nextUsedSlot(at + 1)) {
        const Slot slot{static_cast<quint16>(at)};
        if (!isScanned(slot))
            continue;
        if (slot != m_next.slot)
            m_next = {slot, std::nullopt};
        if (recordsLeft <= 0 || bytesLeft <= 0)
            return true;
        const Result<ObjectPage> page = store.scan(m_next, slot, recordsLeft, bytesLeft);
        if (!page) { // the next pass tries this slot again
            --recordsLeft;
            continue;
        }
        for (const ObjectRecord& record : page->records) {
            watchIfTombstone(record);
            --recordsLeft;
            bytesLeft -= record.bytes.size();
        }
        if (page->next) {
            m_next = *page->next;
            return true;
        }
    }
    m_next = {};
    endPass();
    return false;
}

bool TombstoneReaper::leads(Slot slot) const
{
    const std::vector<NodeId>& primaries = m_ports.peers.ring().preferenceList(slot);
    return !m_ports.peers.rings().isChanging() && !primaries.empty() &&
           primaries.front() == m_ports.peers.self();
}

void TombstoneReaper::watchIfTombstone(const ObjectRecord& record)
{
    if (record.live)
        return;
    const quint64 hash = recordHash(record.key, record.bytes);
    const auto found = m_watched.find(record.key);
    if (found != m_watched.end() && found->second.hash == hash)
        found->second.pass = m_pass;
    else if (found != m_watched.end() || m_watched.size() < maxWatched)
        m_watched[record.key] = {hash, m_ports.clock.now(), std::nullopt, m_pass};
}

// Stops watching keys that the scan has not found: they are gone, have a value again, or have another leader.
void TombstoneReaper::endPass()
{
    for (auto watched = m_watched.begin(); watched != m_watched.end();) {
        if (watched->second.pass != m_pass)
            watched = m_watched.erase(watched);
        else
            ++watched;
    }
    ++m_pass;
}

namespace {

// Collects the items of one check, up to its limits.
class Batch {
public:
    bool isFull() const { return m_items.size() >= maxItemsPerCheck || m_bytes >= maxKeyBytesPerCheck; }
    void add(const Key& key, quint64 hash)
    {
        m_bytes += key.bytes().size();
        m_items.push_back({key, hash});
    }
    std::vector<ReapVoter::Item> take() { return std::move(m_items); }

private:
    std::vector<ReapVoter::Item> m_items;
    qsizetype m_bytes = 0;
};

} // namespace

// Items of the check whose first votes are the oldest, if it is time for the second vote.
std::vector<TombstoneReaper::Item> TombstoneReaper::itemsForSecondVote(Agreed& first) const
{
    const Agreed* longest = nullptr;
    for (const auto& [key, watched] : m_watched) {
        if (watched.agreed && (!longest || watched.agreed->when < longest->when))
            longest = &*watched.agreed;
    }
    if (!longest || m_ports.clock.now() < longest->when + m_rules.quiet || longest->round > m_proposedRound)
        return {};
    first = *longest;
    Batch batch;
    for (const auto& [key, watched] : m_watched) {
        if (watched.agreed && watched.agreed->check == first.check && !batch.isFull())
            batch.add(key, watched.hash);
    }
    return batch.take();
}

std::vector<TombstoneReaper::Item> TombstoneReaper::itemsForFirstVote() const
{
    const MonoTime now = m_ports.clock.now();
    Batch batch;
    std::set<wire::RequestId> agreed;
    for (const auto& [key, watched] : m_watched) {
        if (watched.agreed)
            agreed.insert(watched.agreed->check);
        else if (watched.since + m_rules.after <= now && !batch.isFull())
            batch.add(key, watched.hash);
    }
    return agreed.size() < maxAgreedChecks ? batch.take() : std::vector<Item>();
}

void TombstoneReaper::startNextCheck()
{
    if (m_check)
        return;
    Agreed first;
    std::vector<Item> items = itemsForSecondVote(first);
    if (items.empty())
        items = itemsForFirstVote();
    if (!items.empty())
        ask(std::move(items), first);
}

void TombstoneReaper::ask(std::vector<Item> items, const Agreed& first)
{
    const NodeId self = m_ports.peers.self();
    m_check =
        Check{{m_ports.ids.next(), m_voter.view(), first.check, std::move(items), first.round}, {}, {}, {}};
    const wire::ReapCheckRequest request = m_check->request;
    m_check->clear.assign(request.items.size(), true);
    if (isMutant(Mutant::ReapTooEarly)) {
        m_check->request.firstId = request.id;
        return concludeCheck();
    }
    const std::vector<NodeId> members = m_voter.members();
    m_check->waitingFor = {members.begin(), members.end()};
    const QByteArray message = wire::encode(request);
    for (const NodeId member : members) {
        if (member != self && m_ports.transport.send(member, message) != SendResult::Queued)
            return abandonCheck(QStringLiteral("%1 cannot be reached").arg(m_ports.peers.nameOf(member)));
    }
    m_replyTimer = m_ports.timers.startAt(m_ports.clock.now() + replyTimeout, [this] {
        abandonCheck(
            QStringLiteral("%1 did not answer").arg(m_ports.peers.nameOf(*m_check->waitingFor.begin())));
    });
    if (request.round == 0 || members.size() == 1)
        castOwnVote();
}

void TombstoneReaper::castOwnVote()
{
    const NodeId self = m_ports.peers.self();
    const wire::ReapCheckRequest request = m_check->request;
    const auto rehearse = [this, items = request.items](StoreReader& reader) {
        for (const Item& item : items)
            m_ports.replica.rehearseRead(reader, item.key);
    };
    m_preloader.load(rehearse, [this, self, request] {
        if (m_check && m_check->request.id == request.id)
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
        done(stored ? second : tl::make_unexpected(stored.error()));
    });
}

// Returns 0 if the cluster does not number its rounds yet.
quint64 TombstoneReaper::nextRound(quint64 highestOfVoters) const
{
    std::vector<NodeId> others = m_voter.members();
    std::erase(others, m_ports.peers.self());
    if (!areRoundsNumbered(m_ports.transport, others))
        return 0;
    return std::max(highestOfVoters, m_ports.rounds.highestRound()) + 1;
}

// The second check waits until its number is durable.
void TombstoneReaper::proposeRound(quint64 round)
{
    m_ports.rounds.propose(round, [this, round](const Result<void>& stored) {
        if (stored) {
            m_proposedRound = round;
            return startNextCheck();
        }
        m_waitsFor = stored.error().message;
        for (auto& [key, watched] : m_watched) {
            if (watched.agreed && watched.agreed->round == round)
                watched.agreed.reset();
        }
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
        if (m_ports.transport.termsWith(from).version >= firstVersionWithReapRounds)
            reply.highestRound = m_ports.rounds.highestRound();
        (void)m_ports.transport.send(from, wire::encode(reply));
    };
    vote(from, request, done);
}

void TombstoneReaper::handle(NodeId from, const wire::ReapCheckReply& reply)
{
    if (!m_check || m_check->request.id != reply.to.id)
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    if (wire::replyTo(m_check->request) != reply.to || !m_check->waitingFor.contains(from))
        return m_ports.ids.droppedAsMismatched();
    m_check->highestRound = std::max(m_check->highestRound, reply.highestRound);
    if (reply.error)
        voted(from, reply.to.id, tl::make_unexpected(*reply.error));
    else
        voted(from, reply.to.id, std::vector<bool>(reply.clear.begin(), reply.clear.end()));
}

void TombstoneReaper::voted(NodeId member, wire::RequestId check, const ReapVoter::Vote& vote)
{
    if (!m_check || m_check->request.id != check || m_check->waitingFor.erase(member) == 0)
        return;
    if (!vote || vote->size() != m_check->clear.size())
        return abandonCheck(vote ? QStringLiteral("a vote was malformed") : vote.error().message);
    for (size_t i = 0; i < vote->size(); ++i) {
        if (!(*vote)[i] && m_check->clear[i]) {
            m_check->clear[i] = false;
            m_check->objection =
                QStringLiteral("%1 holds another version of some keys").arg(m_ports.peers.nameOf(member));
        }
    }
    if (m_check->waitingFor.empty())
        concludeCheck();
    else if (m_check->request.round != 0 && m_check->waitingFor == std::set{m_ports.peers.self()})
        castOwnVote(); // last; see ReapRounds::propose()
}

void TombstoneReaper::concludeCheck()
{
    const Check check = std::move(*m_check);
    endCheck(check.objection);
    const MonoTime now = m_ports.clock.now();
    const quint64 round = check.isSecond() ? check.request.round : nextRound(check.highestRound);
    std::vector<Item> agreed;
    for (size_t i = 0; i < check.request.items.size(); ++i) {
        const Item& item = check.request.items[i];
        const auto watched = m_watched.find(item.key);
        if (watched == m_watched.end() || watched->second.hash != item.hash)
            continue;
        watched->second.agreed.reset();
        if (!check.clear[i])
            watched->second.since = now; // check other tombstones first
        else if (check.isSecond())
            agreed.push_back(item);
        else
            watched->second.agreed = Agreed{now, check.request.id, round};
    }
    if (!agreed.empty())
        reapEverywhere({std::move(agreed), round});
    if (!check.isSecond() && round != 0)
        proposeRound(round);
    startNextCheck();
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

// Without all votes the result is unknown, so the items start again with a first vote.
void TombstoneReaper::abandonCheck(const QString& waitsFor)
{
    for (const Item& item : m_check->request.items) {
        const auto watched = m_watched.find(item.key);
        if (watched != m_watched.end())
            watched->second.agreed.reset();
    }
    endCheck(waitsFor);
}

void TombstoneReaper::endCheck(const QString& waitsFor)
{
    m_waitsFor = waitsFor;
    m_ports.timers.cancel(m_replyTimer);
    m_check.reset();
}

void TombstoneReaper::handle(NodeId /*from*/, const wire::ReapRequest& request)
{
    removeLocally(request);
}

void TombstoneReaper::removeLocally(const wire::ReapRequest& request)
{
    m_ports.rounds.noteReaped(request.round);
    std::vector<Replica::Reaped> keys;
    for (const Item& item : request.items) {
        m_watched.erase(item.key);
        if (!m_ports.hints.holds(item.key))
            keys.push_back({item.key, item.hash});
    }
    m_reaped += m_ports.replica.reap(keys);
}

ReapProgress TombstoneReaper::progressOf(const Item& tombstone) const
{
    if (!isEnabled())
        return {ReapStage::Off};
    const auto found = m_watched.find(tombstone.key);
    if (found == m_watched.end() || found->second.hash != tombstone.hash)
        return {ReapStage::Unnoticed};
    const Watched& watched = found->second;
    const MonoTime due =
        watched.agreed ? watched.agreed->when + m_rules.quiet : watched.since + m_rules.after;
    if (const Duration left = due - m_ports.clock.now(); left > Duration{0})
        return {watched.agreed ? ReapStage::Quiet : ReapStage::Waiting, left};
    ReapProgress progress{watched.agreed ? ReapStage::SecondVote : ReapStage::FirstVote};
    const auto isThis = [&](const Item& item) { return item.key == tombstone.key; };
    if (m_check && std::any_of(m_check->request.items.begin(), m_check->request.items.end(), isThis))
        progress.notVoted.assign(m_check->waitingFor.begin(), m_check->waitingFor.end());
    return progress;
}

void TombstoneReaper::linkLost(NodeId peer)
{
    m_voter.linkLost(peer);
    // A member that has given its second vote may return with another store, which has not.
    if (m_check && (m_check->isSecond() || m_check->waitingFor.contains(peer)))
        abandonCheck(QStringLiteral("%1 cannot be reached").arg(m_ports.peers.nameOf(peer)));
}

} // namespace ringmaster
