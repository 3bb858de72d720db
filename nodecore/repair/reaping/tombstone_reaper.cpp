// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/repair/reaping/tombstone_reaper.h"

#include "nodecore/base/mutant.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr size_t maxItemsPerCheck = 512;
constexpr qsizetype maxKeyBytesPerCheck = ReapVoter::maxKeyBytes / 2; // the last key may exceed it
constexpr int maxReapRecords = 1000;
constexpr qsizetype maxReapBytes = 1024 * 1024;
constexpr int recordsPerScan = 5000;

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
        m_ports.timers.startAt(m_ports.clock.now() + scanInterval, [this] { onTimer(); });
}

void TombstoneReaper::onTimer()
{
    scanStore();
    startNextCheck();
    start();
}

// Continues the scan of this node's store where the last call stopped.
void TombstoneReaper::scanStore()
{
    const SlotSummary all = m_ports.store.totals();
    if (all.objects == all.live) {
        m_watched.clear();
        m_waitsFor.clear();
        return;
    }
    int records = 0;
    for (const Slot slot : slotsToScan()) {
        if (records >= recordsPerScan || !scanSlot(slot)) {
            m_nextSlot = slot; // retry an unreadable slot next time
            return;
        }
        records += static_cast<int>(m_ports.store.slotSummary(slot).objects);
    }
    m_nextSlot = Slot{0};
    endPass();
}

// The slots from m_nextSlot on that hold tombstones and that this node leads.
std::vector<Slot> TombstoneReaper::slotsToScan() const
{
    std::vector<Slot> slots;
    if (m_ports.peers.rings().isChanging())
        return slots;
    const HashRing& ring = m_ports.peers.ring();
    m_ports.store.forEachSlot([&](Slot slot, const SlotSummary& held) {
        if (slot < m_nextSlot || held.objects == held.live)
            return;
        const std::vector<NodeId>& primaries = ring.preferenceList(slot);
        if (!primaries.empty() && primaries.front() == m_ports.peers.self())
            slots.push_back(slot);
    });
    return slots;
}

bool TombstoneReaper::scanSlot(Slot slot)
{
    std::optional<ObjectCursor> cursor = ObjectCursor{slot, std::nullopt};
    while (cursor) {
        Result<ObjectPage> page = m_ports.store.scan(*cursor, slot, maxReapRecords, maxReapBytes);
        if (!page)
            return false;
        for (const ObjectRecord& record : page->records) {
            const auto found = m_watched.find(record.key);
            if (record.live || (found == m_watched.end() && m_watched.size() >= maxWatched))
                continue;
            const quint64 hash = recordHash(record.key, record.bytes);
            if (found == m_watched.end() || found->second.hash != hash)
                m_watched[record.key] = {hash, m_ports.clock.now(), std::nullopt, m_pass};
            else
                found->second.pass = m_pass;
        }
        cursor = std::move(page->next);
    }
    return true;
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
std::vector<TombstoneReaper::Item> TombstoneReaper::itemsForSecondVote(wire::RequestId& firstCheck) const
{
    const Agreed* longest = nullptr;
    for (const auto& [key, watched] : m_watched) {
        if (watched.agreed && (!longest || watched.agreed->when < longest->when))
            longest = &*watched.agreed;
    }
    if (!longest || m_ports.clock.now() < longest->when + m_rules.quiet)
        return {};
    firstCheck = longest->check;
    Batch batch;
    for (const auto& [key, watched] : m_watched) {
        if (watched.agreed && watched.agreed->check == firstCheck && !batch.isFull())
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
    wire::RequestId firstCheck;
    std::vector<Item> items = itemsForSecondVote(firstCheck);
    if (items.empty())
        items = itemsForFirstVote();
    if (!items.empty())
        ask(std::move(items), firstCheck);
}

void TombstoneReaper::ask(std::vector<Item> items, wire::RequestId firstCheck)
{
    const NodeId self = m_ports.peers.self();
    m_check = Check{{m_ports.ids.next(), m_voter.view(), firstCheck, std::move(items)}, {}, {}, {}};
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
    const auto done = [this, self, id = request.id](const ReapVoter::Vote& vote) { voted(self, id, vote); };
    if (firstCheck.isNone())
        m_voter.voteFirst(self, request.id, request.ringDigest, request.items, done);
    else
        done(m_voter.voteSecond(self, firstCheck, request.ringDigest, request.items));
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
        (void)m_ports.transport.send(from, wire::encode(reply));
    };
    if (request.firstId.isNone())
        m_voter.voteFirst(from, request.id, request.ringDigest, request.items, done);
    else
        done(m_voter.voteSecond(from, request.firstId, request.ringDigest, request.items));
}

void TombstoneReaper::handle(NodeId from, const wire::ReapCheckReply& reply)
{
    if (!m_check || m_check->request.id != reply.to.id)
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    if (wire::replyTo(m_check->request) != reply.to || !m_check->waitingFor.contains(from))
        return m_ports.ids.droppedAsMismatched();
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
}

void TombstoneReaper::concludeCheck()
{
    const Check check = std::move(*m_check);
    endCheck(check.objection);
    const MonoTime now = m_ports.clock.now();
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
            watched->second.agreed = Agreed{now, check.request.id};
    }
    if (!agreed.empty())
        reapEverywhere(agreed);
    startNextCheck();
}

void TombstoneReaper::reapEverywhere(const std::vector<Item>& items)
{
    const QByteArray message = wire::encode(wire::ReapRequest{items});
    for (const NodeId member : m_voter.members()) {
        if (member != m_ports.peers.self())
            (void)m_ports.transport.send(member,
                                         message); // if it is lost, anti-entropy restores the tombstone here
    }
    removeLocally(items);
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
    removeLocally(request.items);
}

void TombstoneReaper::removeLocally(const std::vector<Item>& items)
{
    std::vector<Replica::Reaped> keys;
    for (const Item& item : items) {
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
    if (m_check && m_check->waitingFor.contains(peer))
        abandonCheck(QStringLiteral("%1 cannot be reached").arg(m_ports.peers.nameOf(peer)));
}

} // namespace ringmaster
