// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/changes/ring_order.h"

#include "nodecore/admin/changes/settings_request.h"
#include "nodecore/client/member_calls.h"
#include "nodecore/client/sides.h"
#include "nodecore/protocol/words/field.h"
#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int leastEvenTokens = 8; // fewer were placed by hand, and cannot take an even share

QString orderText(const char* text)
{
    return QCoreApplication::translate("RingOrder", text);
}

} // namespace

ChangeRequest requestOf(const RingOrder& order, const ClusterSnapshot& cluster)
{
    if (order.kind == ChangeWish::Kind::Settings) {
        const auto [replicas, readQuorum, writeQuorum] = order.replication;
        return settingsRequest({replicas, readQuorum, writeQuorum}, cluster.members);
    }
    return {.kind = order.kind, .node = order.node, .replaces = order.replaces, .tokens = order.tokens};
}

Result<RingOrder> settingsOrderOf(const QString& numbers)
{
    const QStringList parts = numbers.split(u'/');
    const Replication wanted{parts.value(0).toInt(), parts.value(1).toInt(), parts.value(2).toInt()};
    if (parts.size() != 3 || wanted.replicas < 1 || wanted.replicas > Replication::maxReplicas)
        return failure(ErrorCode::Malformed,
                       orderText("N is a number from 1 to %1.").arg(Replication::maxReplicas));
    if (wanted.smallerQuorum() < 1 || wanted.largerQuorum() > wanted.replicas)
        return failure(ErrorCode::Malformed,
                       orderText("R and W are numbers from 1 to %1, which is N.").arg(wanted.replicas));
    return RingOrder{.kind = ChangeWish::Kind::Settings, .node = {}, .replication = wanted};
}

QJsonObject wishIn(const ClusterSnapshot& cluster, const RingOrder& order)
{
    constexpr int usualTokens = 64;
    ChangeRequest request = requestOf(order, cluster);
    int most = 0;
    for (const MemberSnapshot& member : cluster.members)
        most = std::max(most, member.tokens);
    if (order.kind == ChangeWish::Kind::Join && order.tokens.isEmpty() && most >= leastEvenTokens &&
        most < usualTokens)
        request.place.insert(field::tokens, most);
    return wishOf(request);
}

QString departingMemberOf(const RingOrder& order)
{
    const bool departs = order.kind == ChangeWish::Kind::Leave || order.kind == ChangeWish::Kind::Remove;
    return departs ? order.node : order.replaces;
}

QString whyNoMajority(const RingOrder& order, const ClusterSnapshot& snapshot)
{
    if (order.kind != ChangeWish::Kind::Remove && order.kind != ChangeWish::Kind::Replace)
        return {};
    const QString absent = departingMemberOf(order);
    if (const MemberSnapshot* member = findMember(snapshot.members, absent);
        member != nullptr && member->hasAnswered && !hasLeftRing(*member))
        return orderText("%1 runs, so it is not gone. If it is cut off, heal the network.").arg(absent);
    const auto isOnRing = [](const MemberSnapshot& member) {
        return member.tokens > 0 && !hasLeftRing(member);
    };
    const auto onRing = std::ranges::count_if(snapshot.members, isOnRing);
    const MemberList reached = seenFrom(snapshot.answeredBy, snapshot).members;
    const auto voters = std::ranges::count_if(reached, [&](const MemberSnapshot& member) {
        return isOnRing(member) && member.reachable && member.name != absent;
    });
    if (voters > onRing / 2)
        return {};
    return orderText(
               "A majority of the ring must agree that %1 is gone, but only %2 of its %3 members can be "
               "asked. Start the other nodes. If they are lost for good, see "
               "\"ringctl cluster remove %1 --force\".")
        .arg(absent)
        .arg(voters)
        .arg(onRing);
}

QString titleOf(const RingOrder& order)
{
    switch (order.kind) {
    case ChangeWish::Kind::Leave:
        return orderText("Take %1 out of the ring").arg(order.node);
    case ChangeWish::Kind::Remove:
        return orderText("Remove %1, which is gone").arg(order.node);
    case ChangeWish::Kind::Replace:
        return orderText("Replace %1 by %2").arg(order.replaces, order.node);
    case ChangeWish::Kind::Move:
        return orderText("Move %1 on the ring").arg(order.node);
    case ChangeWish::Kind::Settings:
        return orderText("Set %1").arg(describe(order.replication));
    default:
        return orderText("Add %1 to the ring").arg(order.node);
    }
}

QString shortTitleOf(const RingOrder& order)
{
    switch (order.kind) {
    case ChangeWish::Kind::Leave:
        return orderText("take %1 out").arg(order.node);
    case ChangeWish::Kind::Remove:
        return orderText("remove %1").arg(order.node);
    case ChangeWish::Kind::Replace:
        return orderText("replace %1").arg(order.replaces);
    case ChangeWish::Kind::Move:
        return orderText("move %1").arg(order.node);
    case ChangeWish::Kind::Settings:
        return orderText("set %1").arg(describe(order.replication));
    default:
        return orderText("add %1").arg(order.node);
    }
}

QString objectsWords(qint64 objects)
{
    return counted(objects, orderText("object"), orderText("objects"));
}

QString costWords(const ClientPlan& plan)
{
    QString words =
        plan.objects() == 0
            ? orderText("No data has to be copied.")
            : orderText("%1 (keys and tombstones, %2) are copied, which takes about %3 on an idle cluster.")
                  .arg(objectsWords(plan.objects()), sizeWords(plan.bytes()), latencyWords(plan.estimateMs));
    if (!plan.silent.isEmpty())
        words += orderText(" What %1 holds is not known.").arg(listed(plan.silent, orderText("and")));
    return words;
}

QString riskWords(const ClientPlan& plan)
{
    const QString caution = plan.caution.isEmpty() ? QString() : QLatin1Char(' ') + plan.caution;
    if (plan.risk.isEmpty() && plan.consequence.isEmpty())
        return orderText("Every key keeps its quorums during and after the change.") + caution;
    QString risk = plan.risk.isEmpty() ? plan.consequence : plan.risk;
    const bool beginsWithName = plan.waitsFor.contains(risk.section(u' ', 0, 0).remove(u','));
    if (!beginsWithName)
        risk[0] = risk.at(0).toUpper();
    return risk + (risk.endsWith(u'.') ? QString() : QStringLiteral(".")) + caution;
}

} // namespace ringmaster
