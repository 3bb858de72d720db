// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/expirer.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/repair/shared_slots.h"

#include <algorithm>

namespace ringmaster {

namespace {

// Limits of one step. It deletes half as many values as it reads keys. The last key may exceed the limits.
constexpr int leastDueKeysPerStep = 256;
constexpr qsizetype bytesReadPerStep = 4 * 1024 * 1024;
constexpr size_t dueValuesPerKey = 64;

// Pauses within a pass. The longer one keeps the cost low while due keys wait for another node.
constexpr Duration pauseAfterDeletes = std::chrono::milliseconds(1);
constexpr Duration pauseAfterNothing = std::chrono::milliseconds(50);

} // namespace

Expirer::Expirer(Ports ports, Delete deleteValues)
    : m_ports(ports)
    , m_delete(std::move(deleteValues))
    , m_stepSize(leastDueKeysPerStep)
{}

void Expirer::start()
{
    m_ports.replica.expiries().onScheduled([this] {
        ++m_scheduled;
        wake();
    });
    const Result<ExpiryIndex::Page> page = m_ports.replica.expiries().dueKeys({}, 1);
    if (!page || !page->isEnd)
        wake();
}

void Expirer::wake()
{
    if (!std::exchange(m_isAwake, true))
        schedule(passInterval);
}

void Expirer::schedule(Duration delay)
{
    m_ports.timers.startAt(m_ports.clock.now() + delay, [this] {
        if (m_place.isEmpty())
            beginPass();
        else
            m_stepSize.beginNext(m_scheduled);
        m_preloader.load([this](StoreReader& reader) { rehearseStep(reader); }, [this] { step(); });
    });
}

void Expirer::beginPass()
{
    m_stepSize.beginAfterRest(m_scheduled);
    m_passEnd = m_ports.clock.wallNow();
    m_previousPassBegan = m_passBegan;
    m_passBegan = m_ports.clock.now();
}

void Expirer::rehearseStep(StoreReader& reader) const
{
    for (const Key& key : m_ports.replica.expiries().rehearseDueKeys(reader, m_place, m_stepSize.entries())) {
        if (leads(key) && whyNoVote(key).isEmpty())
            m_ports.replica.rehearseWrite(reader, key);
    }
}

void Expirer::step()
{
    const bool isFirst = m_place.isEmpty();
    const Result<ExpiryIndex::Page> page =
        m_ports.replica.expiries().dueKeys(std::exchange(m_place, {}), m_stepSize.entries());
    if (!page) {
        m_obstacle = page.error().message;
        return endStep();
    }
    if (isFirst && page->keys.empty() && page->isEnd) {
        m_isAwake = false;
        // A pending write may have emptied the index. If the disk refuses that, it refuses this one too.
        m_ports.store.write({}, [this](const Result<void>& stored) {
            if (!stored)
                wake();
        });
        return endPass();
    }
    const size_t taken = collect(*page);
    m_place = taken < page->keys.size() ? page->places[taken - 1] : page->next;
    if (taken > 0 && m_passEnd < ExpiryIndex::dueTimeAt(page->places[taken - 1]))
        m_place.clear();
    if (page->keys.empty() && !m_place.isEmpty())
        return schedule(pauseAfterDeletes); // the page had only removed or renewed entries
    ask();
}

size_t Expirer::collect(const ExpiryIndex::Page& page)
{
    const auto mostValues = static_cast<size_t>(m_stepSize.entries() / 2);
    size_t taken = 0;
    size_t values = 0;
    qsizetype bytes = 0;
    for (; taken < page.keys.size() && values < mostValues && bytes < bytesReadPerStep; ++taken) {
        const Key& key = page.keys[taken];
        if (!leads(key))
            continue;
        if (const QString why = whyNoVote(key); !why.isEmpty()) {
            m_obstacle = why;
            m_backlog.found(overdueAt(page.places[taken]));
            continue;
        }
        bytes += consider(key, page.places[taken]);
        if (const auto found = m_candidates.find(key); found != m_candidates.end())
            values += found->second.due.size();
    }
    return taken;
}

bool Expirer::leads(const Key& key) const
{
    return leadsCleanup(m_ports.replica.slot(key), m_ports.peers);
}

const std::vector<NodeId>& Expirer::primariesOf(const Key& key) const
{
    return m_ports.peers.ring().preferenceList(m_ports.replica.slot(key));
}

QString Expirer::whyNoVote(const Key& key) const
{
    const PeerDirectory& peers = m_ports.peers;
    if (peers.rings().isChanging())
        return QStringLiteral("the ring is changing");
    for (const NodeId primary : primariesOf(key)) {
        if (primary == peers.self())
            continue;
        if (!peers.isReachable(primary) || !m_ports.transport.isLinked(primary))
            return QStringLiteral("%1 cannot be reached").arg(peers.nameOf(primary));
    }
    return {};
}

qsizetype Expirer::consider(const Key& key, const QByteArray& place)
{
    Replica& replica = m_ports.replica;
    const Result<QByteArray> bytes = replica.read(key);
    if (!bytes || !replica.minter().canMint(key))
        return 0; // the copy is being repaired
    const std::vector<Dot> due = replica.expiries().dueValuesOf(key);
    Candidate candidate{
        SiblingSet::decode(key, *bytes).value_or(SiblingSet()).effectiveSiblings(), {}, overdueAt(place)};
    for (Sibling& sibling : candidate.siblings)
        sibling.value.clear();
    candidate.due = planExpiry(candidate.siblings, [&due](Dot dot) {
                        return std::ranges::binary_search(due, dot);
                    }).values;
    candidate.due.resize(std::min(candidate.due.size(), dueValuesPerKey));
    if (!candidate.due.empty()) {
        m_candidates[key] = std::move(candidate);
        return bytes->size();
    }
    // The index is ahead of the durable set, or it is damaged.
    replica.mender().renewExpiries(key);
    WriteBatch batch;
    replica.expiries().removeIfStale(batch, key, place);
    m_ports.store.write(std::move(batch), [](const Result<void>&) {});
    return bytes->size();
}

Duration Expirer::overdueAt(const QByteArray& place) const
{
    const qint64 now = m_ports.clock.wallNow().msSinceEpoch;
    // A damaged place may name any time.
    constexpr Ttl longest = std::chrono::years(100);
    return Ttl(now -
               std::clamp<qint64>(ExpiryIndex::dueTimeAt(place).msSinceEpoch, now - longest.count(), now));
}

void Expirer::addQuestion(NodeId primary, const Key& key, Dot dot)
{
    const auto [first, end] = m_asked.equal_range(primary);
    const bool hasRoom = first != end && std::prev(end)->second.items.size() < wire::maxExpiryItems;
    const auto request = hasRoom ? std::prev(end) : m_asked.emplace(primary, wire::ExpiryCheckRequest());
    request->second.items.push_back({key, dot});
}

void Expirer::ask()
{
    m_ringDigest = m_ports.peers.rings().digest();
    for (const auto& [key, candidate] : m_candidates) {
        for (const NodeId primary : primariesOf(key)) {
            if (primary == m_ports.peers.self() || isMutant(Mutant::ExpireWithoutVotes))
                continue;
            for (const Dot dot : candidate.due)
                addQuestion(primary, key, dot);
        }
    }
    if (m_asked.empty())
        return deleteAgreed();
    m_replyTimer = m_ports.timers.startAt(m_ports.clock.now() + replyTimeout, [this] {
        while (!m_asked.empty())
            giveUpOn(m_asked.begin()->first);
    });
    std::vector<NodeId> unasked;
    for (auto& [primary, request] : m_asked) {
        request.id = m_ports.ids.next();
        if (m_ports.transport.send(primary, wire::encode(request)) != SendResult::Queued)
            unasked.push_back(primary);
    }
    for (const NodeId primary : unasked)
        giveUpOn(primary);
}

void Expirer::handle(NodeId from, const wire::ExpiryCheckRequest& request)
{
    wire::ExpiryCheckReply reply{wire::replyTo(request), {}};
    // A full disk will not get a value that it lacks, so it has no objection. A disk with room gets the value
    // soon, and its clock guards the value against a wrong clock of the leader.
    const bool isFull = m_ports.store.health().state == StoreHealth::State::ReadOnly;
    qsizetype bytesRead = 0;
    for (const wire::ExpiryCheckRequest::Item& item : request.items) {
        bool agrees = std::ranges::binary_search(m_ports.replica.expiries().dueValuesOf(item.key), item.dot);
        if (!agrees && isFull && bytesRead < bytesReadPerStep) {
            const Result<QByteArray> own = m_ports.replica.read(item.key);
            bytesRead += own ? own->size() : 0;
            agrees =
                own && !SiblingSet::decode(item.key, *own).value_or(SiblingSet()).context().covers(item.dot);
        }
        reply.due.push_back(agrees ? 1 : 0);
    }
    (void)m_ports.transport.send(from, wire::encode(reply)); // if it is lost, the next pass asks again
}

void Expirer::handle(NodeId from, const wire::ExpiryCheckReply& reply)
{
    const auto asked = std::ranges::find_if(
        m_asked, [&](const auto& each) { return each.first == from && each.second.id == reply.to.id; });
    if (asked == m_asked.end())
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    if (wire::replyTo(asked->second) != reply.to || reply.due.size() != asked->second.items.size())
        return m_ports.ids.droppedAsMismatched();
    count(asked, reply.due);
}

void Expirer::linkLost(NodeId peer)
{
    if (m_asked.contains(peer))
        giveUpOn(peer);
}

void Expirer::giveUpOn(NodeId voter)
{
    m_obstacle = QStringLiteral("%1 cannot be reached").arg(m_ports.peers.nameOf(voter));
    while (m_asked.contains(voter))
        count(m_asked.find(voter), {});
}

void Expirer::count(Requests::iterator request, const std::vector<quint8>& due)
{
    const auto items = std::move(m_asked.extract(request).mapped().items);
    for (size_t i = 0; i < items.size(); ++i) {
        if (i >= due.size() || due[i] == 0)
            std::erase(m_candidates.at(items[i].key).due, items[i].dot);
    }
    if (!m_asked.empty())
        return;
    m_ports.timers.cancel(m_replyTimer);
    // By a timer: a link may be lost in the middle of a change of the membership.
    m_ports.timers.startAt(m_ports.clock.now(), [this] { deleteAgreed(); });
}

void Expirer::deleteAgreed()
{
    if (m_ringDigest != m_ports.peers.rings().digest())
        m_candidates.clear(); // other nodes may be the primaries now
    const auto finishOne = [this] {
        if (--m_deleting == 0)
            endStep();
    };
    m_deleting = 1; // for this loop, because a delete may be answered at once
    for (const auto& [key, candidate] : m_candidates) {
        const ExpiryDelete plan = planExpiry(candidate.siblings, [&agreed = candidate.due](Dot dot) {
            return std::ranges::binary_search(agreed, dot);
        });
        if (plan.values.empty())
            continue;
        ++m_deleting;
        m_delete(key, plan.context,
                 [this, finishOne, values = plan.values.size(), overdue = candidate.overdue](bool isDeleted) {
                     m_deleted += isDeleted ? values : 0;
                     // If the previous pass has left the key, another primary may have got its copy later.
                     const Duration sincePreviousPass = m_ports.clock.now() - m_previousPassBegan;
                     m_backlog.found(isDeleted ? std::min(overdue, sincePreviousPass) : overdue);
                     finishOne();
                 });
    }
    finishOne();
}

void Expirer::endStep()
{
    const bool hadDeletes =
        std::ranges::any_of(m_candidates, [](const auto& each) { return !each.second.due.empty(); });
    m_candidates.clear();
    if (!m_place.isEmpty())
        return schedule(hadDeletes ? pauseAfterDeletes : pauseAfterNothing);
    endPass();
    schedule(passInterval);
}

void Expirer::endPass()
{
    m_backlog.endPass();
    const QString before = std::exchange(m_waitsFor, std::exchange(m_obstacle, {}));
    if (before.isEmpty() == m_waitsFor.isEmpty())
        return;
    if (m_waitsFor.isEmpty())
        return m_ports.log.write(
            {Severity::Info, "expiry-resumed", QStringLiteral("expired values are deleted again")});
    m_ports.log.write(
        {Severity::Info,
         "expiry-waits",
         QStringLiteral("expired values stay on the disk for now, because {why}. Reads do not return them"),
         {{"why", m_waitsFor}}});
}

} // namespace ringmaster
