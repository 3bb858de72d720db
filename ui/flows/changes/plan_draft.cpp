// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/changes/plan_draft.h"

#include <algorithm>
#include <array>

namespace ringmaster {

namespace {

qsizetype rankOf(const RingOrder& order)
{
    using enum ChangeWish::Kind;
    constexpr std::array sequence{Replace, Remove, Join, Settings, Move, Leave};
    return std::ranges::find(sequence, order.kind) - sequence.begin();
}

bool isAbout(const RingOrder& order, const QString& node)
{
    return !node.isEmpty() && (order.node == node || order.replaces == node);
}

} // namespace

const RingOrder* PlanDraft::orderOf(const QString& node) const
{
    const auto found =
        std::ranges::find_if(m_orders, [&](const RingOrder& each) { return isAbout(each, node); });
    return found == m_orders.end() ? nullptr : &*found;
}

bool PlanDraft::put(const RingOrder& order)
{
    const QString member = order.kind == ChangeWish::Kind::Replace ? order.replaces : order.node;
    const auto earlier = std::ranges::find_if(m_orders, [&](const RingOrder& each) {
        return order.kind == ChangeWish::Kind::Settings ? each.kind == order.kind : isAbout(each, member);
    });
    if (earlier != m_orders.end())
        *earlier = order;
    else if (m_orders.size() < mostOrders)
        m_orders.append(order);
    else
        return false;
    std::ranges::stable_sort(m_orders, {}, rankOf);
    return true;
}

void PlanDraft::drop(const QString& node)
{
    m_orders.removeIf([node](const RingOrder& each) {
        return node.isEmpty() ? each.kind == ChangeWish::Kind::Settings : isAbout(each, node);
    });
}

QString PlanDraft::standbyWithoutOrder(const ClusterSnapshot& snapshot) const
{
    for (const MemberSnapshot& member : snapshot.members) {
        const RingOrder* order = orderOf(member.name);
        if (member.state == MemberState::Standby && member.reachable && (!order || order->startsNode))
            return member.name;
    }
    return {};
}

void PlanDraft::nameNewNodes(const ClusterSnapshot& snapshot, const QString& nextName)
{
    const auto nameOfNumber = [](qsizetype number) { return QStringLiteral("n%1").arg(number); };
    const auto isTaken = [&](const QString& name) {
        return std::ranges::any_of(snapshot.members, [&](const MemberSnapshot& m) { return m.name == name; });
    };
    qsizetype number = nextName.isEmpty() ? snapshot.members.size() + 1 : nextName.mid(1).toInt();
    for (RingOrder& order : m_orders) {
        if (!order.startsNode)
            continue;
        const bool mayUseStandby = nextName.isEmpty() && order.kind == ChangeWish::Kind::Join;
        if (const QString standby = mayUseStandby ? standbyWithoutOrder(snapshot) : QString();
            !standby.isEmpty()) {
            order.node = standby;
            order.startsNode = false;
            continue;
        }
        while (isTaken(nameOfNumber(number)))
            ++number;
        order.node = nameOfNumber(number++);
    }
}

} // namespace ringmaster
