// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/reaping/reap_voter.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/repair/shared_slots.h"

#include <algorithm>
#include <numeric>

namespace ringmaster {

namespace {

Error unavailable(const QString& message)
{
    return {ErrorCode::Unavailable, message};
}

} // namespace

ReapVoter::ReapVoter(Ports ports, Callbacks callbacks)
    : m_ports(ports)
    , m_callbacks(std::move(callbacks))
{}

QByteArray ReapVoter::view() const
{
    const RingView& rings = m_ports.peers.rings();
    if (rings.isChanging())
        return {};
    quint64 members = 0;
    for (const NodeId member : m_callbacks.members())
        members = (members ^ member.value) * 0x9e3779b97f4a7c15ULL + 1;
    return ringDigestText(rings) + '-' + QByteArray::number(members, 16);
}

std::optional<Error> ReapVoter::whyNoVote(const QByteArray& askersView, const std::vector<Item>& items) const
{
    const QByteArray own = view();
    if (own.isEmpty())
        return unavailable(QStringLiteral("the ring is changing"));
    // The refill may fail, and the store that this one has replaced may then return.
    if (m_ports.peers.isUnfilled(m_ports.peers.self())) {
        return unavailable(
            QStringLiteral("%1 is being refilled").arg(m_ports.peers.nameOf(m_ports.peers.self())));
    }
    if (own != askersView) {
        return unavailable(QStringLiteral("%1 sees a different ring or different members")
                               .arg(m_ports.peers.nameOf(m_ports.peers.self())));
    }
    for (const NodeId member : m_callbacks.members()) {
        if (member != m_ports.peers.self() && !m_ports.peers.isReachable(member)) {
            return unavailable(
                QStringLiteral("%1 cannot reach %2")
                    .arg(m_ports.peers.nameOf(m_ports.peers.self()), m_ports.peers.nameOf(member)));
        }
    }
    const qsizetype bytes =
        std::accumulate(items.begin(), items.end(), qsizetype{0},
                        [](qsizetype sum, const Item& item) { return sum + item.key.bytes().size(); });
    if (bytes > maxKeyBytes)
        return Error{ErrorCode::TooLarge,
                     QStringLiteral("the keys of one check have %1 bytes, which is too much").arg(bytes)};
    return std::nullopt;
}

// A full owner may never take a hint that is the tombstone itself.
std::optional<std::vector<HintStore::HintNumber>> ReapVoter::hintsThatGoWith(const Item& item) const
{
    auto numbers = m_ports.hints.numbersIfAllAre(item.key, item.hash);
    if (!numbers || numbers->empty())
        return numbers;
    // If only the hint records a dot of this node, the node would mint that dot again.
    const Result<SiblingSet> hinted = m_ports.hints.durableFor(item.key);
    const bool mayGo = hinted && !m_ports.replica.dots().lacksOwnDotsOf(item.key, *hinted);
    return mayGo ? numbers : std::nullopt;
}

// Checks both the durable and the latest version: a crash brings the durable one back, and the latest one
// becomes durable.
bool ReapVoter::holdsOnlyTombstone(const Item& item) const
{
    const Result<Replica::HeldHashes> held = m_ports.replica.heldHashes(item.key);
    if (!held || !hintsThatGoWith(item))
        return false;
    const std::optional<quint64> tombstone = item.hash;
    if ((held->durable == tombstone || isMutant(Mutant::ReapWhatIsLatest)) && held->latest == tombstone)
        return true;
    const bool isPrimary =
        m_ports.peers.ring().isPrimary(m_ports.peers.self(), m_ports.replica.slot(item.key));
    const bool isFull = m_ports.store.health().state == StoreHealth::State::ReadOnly;
    const bool mayLackIt = !isPrimary || (isFull && m_ports.peers.isOrdinary(item.key.bytes()));
    return mayLackIt && !held->durable && !held->latest;
}

Result<bool> ReapVoter::wouldVoteFor(const Item& item) const
{
    if (const std::optional<Error> why = whyNoVote(view(), {item}))
        return std::unexpected(*why);
    return !m_callbacks.areInFlight({item.key}).front() && holdsOnlyTombstone(item);
}

void ReapVoter::voteFirst(NodeId asker, wire::RequestId check, const QByteArray& askersView,
                          const std::vector<Item>& items, VoteDone done)
{
    if (const std::optional<Error> why = whyNoVote(askersView, items))
        return done(std::unexpected(*why));
    if (find(asker, check) != m_votes.end())
        return; // a repeated request
    dropOldestIfFull(asker);
    FirstVote vote{.asker = asker,
                   .check = check,
                   .view = askersView,
                   .clear = {},
                   .guarded = {},
                   .waitingFor = {},
                   .done = std::move(done)};
    std::vector<Key> keys;
    for (const Item& item : items)
        keys.push_back(item.key);
    const std::vector<bool> busy = m_callbacks.areInFlight(keys);
    for (size_t i = 0; i < items.size(); ++i) {
        vote.clear.push_back(!busy[i] && holdsOnlyTombstone(items[i]));
        if (vote.clear.back())
            vote.guarded.insert(items[i].key, items[i].hash);
    }
    guard(vote);
    m_votes.push_back(std::move(vote));
    sendEchoes(m_votes.back());
    if (isMutant(Mutant::IgnoreSetsBetweenVotes))
        m_votes.back().waitingFor.clear();
    if (isMutant(Mutant::ReapWhatIsLatest)) {
        m_votes.back().isSynced = true;
        return voteIfReady(std::prev(m_votes.end()));
    }
    syncStore(m_votes.back());
}

std::deque<ReapVoter::FirstVote>::iterator ReapVoter::find(NodeId asker, const wire::RequestId& check)
{
    return std::find_if(m_votes.begin(), m_votes.end(),
                        [&](const FirstVote& vote) { return vote.asker == asker && vote.check == check; });
}

void ReapVoter::voteIfReady(std::deque<FirstVote>::iterator vote)
{
    if (!vote->isReady() || !vote->done)
        return;
    const VoteDone done = std::exchange(vote->done, nullptr);
    done(std::vector<bool>(vote->clear));
}

// Syncs this node's copies and hints, and what it has deleted.
void ReapVoter::syncStore(const FirstVote& vote)
{
    WriteBatch nothing;
    nothing.isSynced = true;
    m_ports.store.write(std::move(nothing),
                        [this, asker = vote.asker, check = vote.check](const Result<void>& synced) {
                            const auto found = find(asker, check);
                            if (found == m_votes.end())
                                return;
                            if (synced) {
                                found->isSynced = true;
                                return voteIfReady(found);
                            }
                            const VoteDone done = std::move(found->done);
                            drop(found);
                            done(std::unexpected(synced.error()));
                        });
}

// Must be called before the Echo is sent: everything that this node sent before the guard then arrives before
// the Echo.
void ReapVoter::guard(const FirstVote& vote)
{
    for (auto guarded = vote.guarded.begin(); guarded != vote.guarded.end(); ++guarded)
        ++m_guarded[guarded.key()];
}

void ReapVoter::unguard(const Key& key)
{
    const auto found = m_guarded.find(key);
    if (--*found == 0)
        m_guarded.erase(found);
}

void ReapVoter::dropOldestIfFull(NodeId asker)
{
    const auto isOfAsker = [asker](const FirstVote& vote) { return vote.asker == asker; };
    if (std::count_if(m_votes.begin(), m_votes.end(), isOfAsker) < static_cast<ptrdiff_t>(maxVotesPerAsker))
        return;
    drop(std::find_if(m_votes.begin(), m_votes.end(), isOfAsker));
}

void ReapVoter::drop(std::deque<FirstVote>::iterator vote)
{
    for (auto guarded = vote->guarded.begin(); guarded != vote->guarded.end(); ++guarded)
        unguard(guarded.key());
    m_votes.erase(vote);
}

void ReapVoter::sendEchoes(FirstVote& vote)
{
    const wire::Echo echo{m_ports.ids.next(), false};
    vote.echo = echo.id.number();
    const QByteArray message = wire::encode(echo);
    for (const NodeId member : m_callbacks.members()) {
        if (member == m_ports.peers.self())
            continue;
        vote.waitingFor.insert(member);
        (void)m_ports.transport.send(member, message); // if it is lost, this node does not vote
    }
}

void ReapVoter::handle(NodeId from, const wire::Echo& echo)
{
    if (!echo.isReply) {
        (void)m_ports.transport.send(from, wire::encode(wire::Echo{echo.id, true}));
        return;
    }
    if (!m_ports.ids.isOwn(echo.id))
        return m_ports.ids.droppedAsUnknown(echo.id);
    if (isMutant(Mutant::CountNoEchoes))
        return;
    std::vector<std::pair<VoteDone, std::vector<bool>>> given;
    for (FirstVote& vote : m_votes) {
        if (vote.echo <= echo.id.number() && vote.waitingFor.erase(from) > 0 && vote.isReady())
            given.emplace_back(std::exchange(vote.done, nullptr), vote.clear);
    }
    // Call back after the loop, because a callback may change m_votes.
    for (const auto& [done, clear] : given)
        done(clear);
}

ReapVoter::Vote ReapVoter::voteSecond(NodeId asker, wire::RequestId firstCheck, const QByteArray& askersView,
                                      const std::vector<Item>& items)
{
    if (const std::optional<Error> why = whyNoVote(askersView, items))
        return std::unexpected(*why);
    const auto first = std::find_if(m_votes.begin(), m_votes.end(), [&](const FirstVote& vote) {
        return vote.asker == asker && vote.check == firstCheck && vote.view == askersView;
    });
    if (first == m_votes.end() || !first->isReady()) {
        return std::unexpected(unavailable(QStringLiteral("%1 has no first vote for this check")
                                               .arg(m_ports.peers.nameOf(m_ports.peers.self()))));
    }
    std::vector<bool> clear;
    for (const Item& item : items) {
        const auto guarded = first->guarded.constFind(item.key);
        clear.push_back(
            isMutant(Mutant::IgnoreSetsBetweenVotes) ||
            (guarded != first->guarded.constEnd() && *guarded == item.hash && holdsOnlyTombstone(item)));
    }
    return clear;
}

void ReapVoter::received(const Key& key, QByteArrayView set)
{
    if (set.isEmpty() || !m_guarded.contains(key) || isMutant(Mutant::IgnoreSetsBetweenVotes))
        return;
    const quint64 hash = recordHash(key, set);
    for (FirstVote& vote : m_votes) {
        const auto guarded = vote.guarded.find(key);
        if (guarded == vote.guarded.end() || *guarded == hash)
            continue;
        vote.guarded.erase(guarded);
        unguard(key);
    }
}

// Echoes may be lost with the link, so the votes that wait for them fail.
void ReapVoter::linkLost(NodeId peer)
{
    std::vector<VoteDone> failed;
    for (size_t i = m_votes.size(); i > 0; --i) {
        FirstVote& vote = m_votes[i - 1];
        if (!vote.waitingFor.contains(peer))
            continue;
        failed.push_back(std::move(vote.done));
        drop(m_votes.begin() + static_cast<ptrdiff_t>(i - 1));
    }
    const Error why =
        unavailable(QStringLiteral("%1 cannot reach %2")
                        .arg(m_ports.peers.nameOf(m_ports.peers.self()), m_ports.peers.nameOf(peer)));
    for (const VoteDone& done : failed)
        done(std::unexpected(why));
}

} // namespace ringmaster
