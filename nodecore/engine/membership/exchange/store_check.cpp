// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/exchange/store_check.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/membership/rules/comparisons.h"
#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/engine/ring/common_ranges.h"

#include <algorithm>

namespace ringmaster {

namespace {

// Such a member does not vote, and nobody accepts a set from it.
bool isBeyondReaping(const Member& member)
{
    return member.state == MemberState::Left || isWrittenOff(member);
}

// Returns the ring members that have a slot without enough other replicas that are complete and reachable.
// Enough means as many as a refill needs, and at least one.
std::set<NodeId> uncoveredMembers(const ClusterPicture& picture)
{
    const int quorum = picture.rings().replication().smallerQuorum();
    const auto serves = [&picture](NodeId node) {
        return picture.isReachable(node) && !picture.table().find(node)->isUnfilled;
    };
    std::set<NodeId> uncovered;
    for (const SlotRange range : replicaRanges(picture.ring())) {
        const std::vector<NodeId>& replicas = picture.ring().preferenceList(range.last);
        const int others = static_cast<int>(replicas.size()) - 1;
        const int needed = std::max(1, std::min(others, comparisonsNeeded(replicas.size(), quorum)));
        if (std::count_if(replicas.begin(), replicas.end(), serves) < needed)
            uncovered.insert(replicas.begin(), replicas.end());
    }
    return uncovered;
}

} // namespace

void StoreCheck::start()
{
    m_wasEmptyAtStart = m_holdsNothing();
    if (m_wasEmptyAtStart) // the store does not say whether its last vote was adopted
        m_adoptedVote = m_rounds.votedRound();
    if (isOutdated())
        m_log.write({Severity::Error, "copy-not-served", whyOutdated()});
}

std::vector<StoreClaim::MissingMember> StoreCheck::missingMembers() const
{
    std::vector<StoreClaim::MissingMember> missing;
    std::optional<std::set<NodeId>> uncovered; // walks the whole ring
    for (const auto& [id, member] : m_picture.table().members()) {
        if (m_picture.isReachable(id) || isBeyondReaping(member) || missing.size() == StoreClaim::maxMissing)
            continue;
        if (!uncovered)
            uncovered = uncoveredMembers(m_picture);
        missing.push_back({.id = id,
                           .holdsTokens = holdsTokens(member),
                           .isCovered = !isOutdated() && !uncovered->contains(id)});
    }
    return missing;
}

void StoreCheck::describe(StoreClaim& own) const
{
    own.votedRound = m_rounds.votedRound();
    own.reapedRound = m_rounds.reapedRound();
    own.adoptsRounds = adoptsRounds();
    own.isOutdated = isOutdated();
    own.missing = missingMembers();
}

wire::RingState::OwnStore StoreCheck::ownStore() const
{
    return {m_records.condition(), m_rounds.votedRound(), m_rounds.reapedRound()};
}

std::optional<Error> StoreCheck::validate(const Hello& peer) const
{
    const auto outdated = [](const QString& name) {
        return Error{
            ErrorCode::Conflict,
            QStringLiteral("The data folder of %1 is older than the one that it ran with last, and may "
                           "hold deleted values. The log of %1 says what happens next.")
                .arg(name)};
    };
    if (isOutdated())
        return outdated(m_records.self().name);
    if (!peer.store || isMutant(Mutant::MergeOlderStore))
        return std::nullopt;
    const Member* known = m_records.table().find(peer.node);
    const bool hasMissedRound = peer.store->votedRound < m_rounds.reapedRound() &&
                                !peer.store->adoptsRounds && (known == nullptr || !isBeyondReaping(*known));
    return peer.store->isOutdated || hasMissedRound ? std::optional(outdated(peer.name)) : std::nullopt;
}

void StoreCheck::greeted(const Hello& peer)
{
    const StoreClaim::MissingMember* self = peer.store ? peer.store->findMissing(m_records.id()) : nullptr;
    if (self == nullptr)
        return;
    if (peer.store->reapedRound > m_rounds.votedRound() && !adoptsRounds())
        becomeOutdated();
    m_maySetAside = m_maySetAside || (isOutdated() && self->isCovered);
}

bool StoreCheck::linked(const Hello& peer)
{
    return peer.store && adoptsRounds() && adopt(peer.store->votedRound, peer.store->reapedRound);
}

// Returns true if this node has learned of a later round.
bool StoreCheck::adopt(quint64 voted, quint64 reaped)
{
    if (reaped > m_rounds.votedRound() && !m_holdsNothing())
        m_records.storeIsOlder();
    const bool isLater = reaped > m_rounds.reapedRound();
    if (voted > m_rounds.votedRound())
        m_adoptedVote = voted;
    m_rounds.adopt(voted, reaped);
    return isLater;
}

bool StoreCheck::reported(const wire::RingState::OwnStore& peer, bool hasSameTable)
{
    if (peer.reapedRound <= m_rounds.votedRound()) {
        const bool isLater = peer.reapedRound > m_rounds.reapedRound();
        m_rounds.noteReaped(peer.reapedRound);
        return isLater && peer.reapedRound <= m_adoptedVote;
    }
    if (adoptsRounds())
        return adopt(peer.votedRound, peer.reapedRound);
    if (hasSameTable && !isBeyondReaping(m_records.self()))
        becomeOutdated();
    return false;
}

void StoreCheck::startWasForgotten()
{
    if (!m_rounds.wasNumbered() && !m_wasEmptyAtStart && !adoptsRounds() &&
        !isBeyondReaping(m_records.self()))
        becomeOutdated();
}

void StoreCheck::becomeOutdated()
{
    if (isOutdated() || isMutant(Mutant::MergeOlderStore))
        return;
    StoreStanding standing = m_records.standing();
    standing.isOutdated = true;
    m_records.changeStanding(std::move(standing));
    m_log.write({Severity::Error, "copy-not-served", whyOutdated()});
}

QString StoreCheck::whyOutdated() const
{
    return QStringLiteral(
               "The data folder of %1 is older than the one that it ran with last, and may hold values that "
               "have been deleted since. It is not served, and none of its data was changed. %1 sets it "
               "aside and is refilled as soon as complete replicas of all its keys serve. That does not "
               "happen while one of them is down, empty or outdated too. To decide now, start %1 with its "
               "latest folder; or once with --rejoin, which sets this one aside; or once with --trust-copy, "
               "which uses it although deleted values may return.")
        .arg(m_records.self().name);
}

} // namespace ringmaster
