// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/rules/plan.h"

#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/engine/ring/ring_view.h"
#include "nodecore/engine/ring/token_allocation.h"
#include "nodecore/engine/ring/token_rebalance.h"

#include <QStringList>

#include <algorithm>
#include <set>

namespace ringmaster {

namespace {

std::unexpected<Error> malformed(const QString& message)
{
    return failure(ErrorCode::Malformed, message);
}

class Planner {
public:
    Planner(const MemberTable& members, const Replication& rules,
            const std::function<bool(NodeId)>& isReachable, Random& random,
            const std::function<bool()>& isOver)
        : m_now(members)
        , m_rules(rules)
        , m_replicas(rules.replicas)
        , m_isReachable(isReachable)
        , m_random(random)
        , m_isOver(isOver)
        , m_table(members)
    {
        for (const auto& [id, member] : members.members()) {
            if (!member.isRemoval)
                continue;
            m_removed.insert(id);
            if (holdsTokens(member))
                // This removal is already running, and the new changes are planned on its result.
                put(member, {});
        }
    }

    Result<void> apply(const ChangeWish& wish)
    {
        const bool isOfOne =
            wish.kind != ChangeWish::Kind::Rebalance && wish.kind != ChangeWish::Kind::Settings;
        if (isOfOne && !isValidNodeName(wish.name))
            return malformed(QStringLiteral("\"%1\" is not a valid node name.").arg(wish.name.left(64)));
        if (!m_named.insert(wish.name).second)
            return malformed(QStringLiteral("The plan has more than one change of %1.")
                                 .arg(isOfOne ? wish.name : QStringLiteral("All")));
        switch (wish.kind) {
        case ChangeWish::Kind::Join:
            return join(wish);
        case ChangeWish::Kind::Leave:
        case ChangeWish::Kind::Remove:
            return leave(wish);
        case ChangeWish::Kind::Rebalance:
            return rebalance();
        case ChangeWish::Kind::Settings:
            return changeSettings(wish);
        case ChangeWish::Kind::Move:
            return move(wish);
        case ChangeWish::Kind::Replace:
            return replace(wish);
        }
        return malformed(QStringLiteral("There is no such change."));
    }
    MemberTable take() { return std::move(m_table); }
    const std::set<NodeId>& removed() const { return m_removed; }
    const Replication& rules() const { return m_rules; }
    // Returns a sentence about the positions that were left out; empty if there are none.
    QString caution() const
    {
        if (m_keepers.empty())
            return {};
        return QStringLiteral("Positions that are taken (by %1) are left out.")
            .arg(QStringList(m_keepers.begin(), m_keepers.end()).join(QStringLiteral(", ")));
    }

private:
    const Member* find(const QString& name) const
    {
        for (const auto& [id, member] : m_table.members()) {
            if (member.name == name && member.state != MemberState::Removed)
                return &member;
        }
        return nullptr;
    }
    void put(Member member, std::vector<Slot> tokens)
    {
        std::sort(tokens.begin(), tokens.end());
        tokens.erase(std::unique(tokens.begin(), tokens.end()), tokens.end());
        member.tokens = std::move(tokens);
        member.target.reset();
        member.state = member.tokens.empty() ? MemberState::Left : MemberState::Ready;
        ++member.version;
        m_table.merge(member);
    }
    // Foresees Joining::settleClaims(): a member keeps its slots against one that comes later, and a change
    // that is left without slots is taken back.
    void putByHand(const Member& member, const std::vector<Slot>& wished)
    {
        std::set<Slot> free(wished.begin(), wished.end());
        for (const auto& [id, other] : m_table.members()) {
            if (id == member.id || other.state == MemberState::Removed)
                continue;
            for (const Slot slot : other.target ? *other.target : other.tokens) {
                if (free.erase(slot) > 0)
                    m_keepers.insert(other.name);
            }
        }
        if (!free.empty())
            put(member, {free.begin(), free.end()});
    }
    Member madeUp(const ChangeWish& wish) const
    {
        Member member;
        member.name = wish.name;
        for (const auto& [id, known] : m_table.members()) {
            if (known.name == wish.name)
                member.generation = std::max(member.generation, known.generation + 1);
        }
        member.id = nodeIdFor(wish.name, member.generation);
        member.zone = wish.zone;
        member.capacity = wish.capacity;
        return member;
    }
    Result<void> join(const ChangeWish& wish)
    {
        const Member* known = find(wish.name);
        if (known && holdsTokens(*known))
            return failure(ErrorCode::Conflict, QStringLiteral("%1 is already on the ring.").arg(wish.name));
        const Member joiner = known ? *known : madeUp(wish);
        if (!wish.tokenSlots.empty()) {
            putByHand(joiner, wish.tokenSlots);
            return {};
        }
        const RingMember member{joiner.id, {}, joiner.zone, joiner.capacity};
        const int count = tokensFor(wish.tokens, joiner.capacity);
        put(joiner, allocateTokens(m_table.ringMembers(), member, count, m_replicas, m_random));
        return {};
    }
    // known: the member's record, or null.
    Result<void> notOnRing(const QString& name, const Member* known) const
    {
        const Member* now = known != nullptr ? m_now.find(known->id) : nullptr;
        const bool isPending = now != nullptr && isBeingRemoved(*now);
        return failure(ErrorCode::Absent, name + (isPending ? QStringLiteral(" is already being removed.")
                                                            : QStringLiteral(" is not on the ring.")));
    }
    Result<void> leave(const ChangeWish& wish)
    {
        const Member* known = find(wish.name);
        if (!known || !holdsTokens(*known))
            return notOnRing(wish.name, known);
        if (wish.kind == ChangeWish::Kind::Remove)
            m_removed.insert(known->id);
        put(*known, {});
        return {};
    }
    Result<void> move(const ChangeWish& wish)
    {
        const Member* known = find(wish.name);
        if (!known || !holdsTokens(*known))
            return notOnRing(wish.name, known);
        if (wish.tokenSlots.empty())
            return malformed(QStringLiteral("The move of %1 needs at least one position.").arg(wish.name));
        putByHand(*known, wish.tokenSlots);
        return {};
    }
    Result<void> replace(const ChangeWish& wish)
    {
        const Member* gone = find(wish.replaces);
        if (!gone || !holdsTokens(*gone))
            return notOnRing(wish.replaces, gone);
        const Member* known = find(wish.name);
        if (known && holdsTokens(*known))
            return failure(ErrorCode::Conflict, QStringLiteral("%1 is already on the ring.").arg(wish.name));
        const std::vector<Slot> tokens = gone->tokens;
        const Member heir = known ? *known : madeUp(wish);
        m_removed.insert(gone->id);
        put(*gone, {});
        put(heir, tokens);
        return {};
    }
    Result<void> changeSettings(const ChangeWish& wish)
    {
        const Result<Replication> after = changed(m_rules, wish.replication);
        if (!after)
            return std::unexpected(after.error());
        m_rules = *after;
        return {};
    }
    Result<void> rebalance()
    {
        if (m_now.rings().isChanging())
            return failure(ErrorCode::Conflict,
                           QStringLiteral("The ring is changing. Wait until the change has ended, or cancel "
                                          "it, before you even out the load."));
        QStringList away;
        for (const RingMember& member : m_table.ringMembers()) {
            if (m_now.find(member.node) != nullptr && !m_isReachable(member.node))
                away.append(m_now.find(member.node)->name);
        }
        if (!away.isEmpty())
            return failure(ErrorCode::Conflict,
                           QStringLiteral("%1 cannot be reached, and moves might wait for it forever. Bring "
                                          "it back, remove it or replace it before you even out the load.")
                               .arg(away.join(QStringLiteral(", "))));
        for (const RingMember& moved : rebalanceTokens(m_table.ringMembers(), m_replicas, m_random, m_isOver))
            put(*m_table.find(moved.node), moved.tokens);
        return {};
    }

    const MemberTable& m_now;
    Replication m_rules; // after the change
    int m_replicas;      // the current number; tokens are chosen for it
    const std::function<bool(NodeId)>& m_isReachable;
    Random& m_random;
    const std::function<bool()>& m_isOver;
    MemberTable m_table; // after the change
    std::set<QString> m_named;
    std::set<NodeId> m_removed;
    std::set<QString> m_keepers; // of positions that a wish names for another member
};

} // namespace

Result<ChangePlan> planChange(const MemberTable& members, const std::vector<ChangeWish>& wishes,
                              const Replication& rules, const std::function<bool(NodeId)>& isReachable,
                              Random& random, const std::function<bool()>& isOver)
{
    if (wishes.empty())
        return malformed(QStringLiteral("There is nothing to plan: name at least one change."));
    Planner planner(members, rules, isReachable, random, isOver);
    for (const ChangeWish& wish : wishes) {
        const Result<void> applied = planner.apply(wish);
        if (!applied)
            return std::unexpected(applied.error());
        if (isOver && isOver())
            return failure(ErrorCode::DeadlinePassed, QStringLiteral("The plan took too long."));
    }
    ChangePlan plan;
    plan.members = planner.take();
    plan.before = HashRing(members.ringMembers(), rules.replicas);
    plan.replication = planner.rules();
    plan.after = HashRing(plan.members.ringMembers(), plan.replication.replicas);
    if (plan.after.isEmpty())
        return failure(ErrorCode::Conflict, QStringLiteral("No member would be left on the ring."));
    plan.moves = planRing(plan.before, plan.after, isReachable);
    // A node that has not joined yet counts as reachable, because the change only begins once it is there.
    const auto willBeThere = [&](NodeId node) { return members.find(node) == nullptr || isReachable(node); };
    plan.risk = riskOf(plan.before, plan.after, plan.members, planner.removed(), {rules, plan.replication},
                       willBeThere);
    plan.risk.caution = (plan.risk.caution + u' ' + planner.caution()).trimmed();
    return plan;
}

} // namespace ringmaster
