// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/changes/joining.h"

#include "nodecore/engine/ring/token_allocation.h"

#include <algorithm>

namespace ringmaster {

void Joining::begin(std::vector<Slot> tokens)
{
    m_tokenSlots = std::move(tokens);
    Member record = m_records.self();
    record.state = MemberState::New;
    m_records.changeOwn(std::move(record));
}

// The first node of a cluster takes its tokens at once; all others wait until a member has sent them a ring.
void Joining::takeTokens()
{
    if (!m_records.isSettled() || m_records.self().state != MemberState::New)
        return;
    const bool isFirst = m_picture.ring().isEmpty();
    if (isFirst ? !m_records.isFirstOfItsCluster() : !isNextToJoin())
        return;
    if (m_replacement.isWanted() && !m_replacement.mayBegin())
        return;
    Member record = m_records.self();
    std::vector<Slot> tokens = chooseTokens(record);
    std::sort(tokens.begin(), tokens.end());
    if (isFirst) {
        record.tokens = std::move(tokens);
        record.state = MemberState::Ready;
    } else {
        record.target = std::move(tokens);
        record.state = MemberState::Pending;
    }
    m_records.changeOwn(std::move(record));
}

// Nodes join one at a time, in the order of their names, so that each one sees the ring that the previous
// join has led to.
bool Joining::isNextToJoin() const
{
    if (m_picture.rings().isChanging() || !m_picture.change().allAgree())
        return false;
    const QString& name = m_records.self().name;
    const auto& members = m_picture.table().members();
    return std::none_of(members.begin(), members.end(), [&](const auto& entry) {
        const Member& other = entry.second;
        return other.state == MemberState::New && other.name < name && m_picture.isReachable(other.id);
    });
}

std::vector<Slot> Joining::chooseTokens(Member& record) const
{
    if (m_replacement.isWanted()) {
        const Member& gone = *m_replacement.replaced();
        record.replaces = gone.id;
        return gone.tokens;
    }
    if (!m_tokenSlots.empty())
        return m_tokenSlots;
    const RingMember joiner{record.id, {}, record.zone, record.capacity};
    const int count = tokensFor(m_tokenCount, record.capacity);
    return allocateTokens(m_picture.table().ringMembers(), joiner, count, m_records.settings().now.replicas,
                          m_random);
}

// Returns the slots of this node's target that belong to another member. A settled member keeps its slots; of
// two joining or moving members, the one with the smaller id gets them.
std::vector<Slot> Joining::slotsClaimedByOthers() const
{
    const Member& self = m_records.self();
    std::vector<Slot> claimed;
    for (const auto& [id, other] : m_picture.table().members()) {
        const bool isSettled = other.state == MemberState::Ready && !other.target;
        const bool isComing = other.state == MemberState::Pending || other.state == MemberState::Ready;
        if (id == self.id || id == self.replaces || !(isSettled || (isComing && id < self.id)))
            continue;
        const std::vector<Slot> theirs = other.target.value_or(other.tokens);
        std::set_intersection(self.target->begin(), self.target->end(), theirs.begin(), theirs.end(),
                              std::back_inserter(claimed));
    }
    std::sort(claimed.begin(), claimed.end());
    claimed.erase(std::unique(claimed.begin(), claimed.end()), claimed.end());
    return claimed;
}

// Two nodes that choose tokens at the same moment may choose the same ones. One of them gives them up before
// any request counts on them, and chooses again on the new ring. A node whose tokens were placed by hand
// continues with the remaining ones, or takes its change back if none remain.
void Joining::settleClaims()
{
    const Member& self = m_records.self();
    if (!m_records.isSettled() || !self.target || self.target->empty())
        return;
    const std::vector<Slot> claimed = slotsClaimedByOthers();
    if (claimed.empty())
        return;
    const bool isJoining = self.state == MemberState::Pending;
    const bool hasChosen = isJoining && m_tokenSlots.empty();
    std::vector<Slot> left;
    if (!hasChosen)
        std::set_difference(self.target->begin(), self.target->end(), claimed.begin(), claimed.end(),
                            std::back_inserter(left));
    Member record = self;
    if (!left.empty()) {
        m_log.write(
            {Severity::Warning,
             "slots-taken-by-others",
             QStringLiteral(
                 "{slots} of the requested slots are tokens of other members: continuing without them"),
             {{"slots", claimed.size()}}});
        record.target = std::move(left);
        return m_records.changeOwn(std::move(record));
    }
    m_log.write({Severity::Warning, "all-slots-taken-by-others",
                 hasChosen ? QStringLiteral("another node has chosen the same tokens: choosing again")
                           : QStringLiteral("all requested tokens belong to other members: the change was "
                                            "cancelled. Request other tokens")});
    record.target.reset();
    record.replaces = NodeId{};
    if (isJoining)
        record.state = hasChosen ? MemberState::New : MemberState::Standby;
    m_records.changeOwn(std::move(record));
}

// If no data has to be copied, two members that moved to the same tokens may both finish before either learns
// of the other. The tokens of one of them then have no effect, so giving them up does not change the ring.
void Joining::joinAgainIfTokensAreTaken()
{
    const Member& self = m_records.self();
    const std::vector<NodeId>& nodes = m_picture.ring().nodes();
    const bool isReady = self.state == MemberState::Ready && !self.target;
    if (!m_records.isSettled() || !isReady || self.tokens.empty() || m_picture.rings().isChanging() ||
        std::binary_search(nodes.begin(), nodes.end(), self.id))
        return;
    m_log.write({Severity::Warning, "crowded-out",
                 QStringLiteral("another member has all of this node's tokens: joining again")});
    Member record = self;
    record.tokens.clear();
    record.state = MemberState::New;
    m_records.changeOwn(std::move(record));
}

} // namespace ringmaster
