// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/changes/ring_order.h"

#include "nodecore/api/words/field.h"
#include "ui/session/words.h"

#include <QCoreApplication>
#include <QJsonArray>

namespace ringmaster {

namespace {

QString orderText(const char* text)
{
    return QCoreApplication::translate("RingOrder", text);
}

} // namespace

QJsonObject wishOf(const RingOrder& order)
{
    QJsonObject wish{{field::kind, textOf(order.kind)}, {field::node, order.node}};
    if (order.kind == ChangeWish::Kind::Replace)
        wish.insert(field::replaces, order.replaces);
    QJsonArray positions;
    for (const int position : order.positions)
        positions.append(position);
    if (!positions.isEmpty())
        wish.insert(field::positions, positions);
    return wish;
}

QString actOf(const RingOrder& order)
{
    return textOf(order.kind == ChangeWish::Kind::Replace ? ChangeWish::Kind::Join : order.kind);
}

MemberState endStateOf(const RingOrder& order)
{
    switch (order.kind) {
    case ChangeWish::Kind::Leave:
        return MemberState::Left;
    case ChangeWish::Kind::Remove:
        return MemberState::Removed;
    default:
        return MemberState::Ready;
    }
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
    default:
        return orderText("Add %1 to the ring").arg(order.node);
    }
}

QString buttonOf(const RingOrder& order)
{
    switch (order.kind) {
    case ChangeWish::Kind::Leave:
        return orderText("Let %1 leave").arg(order.node);
    case ChangeWish::Kind::Remove:
        return orderText("Remove %1").arg(order.node);
    case ChangeWish::Kind::Replace:
        return orderText("Start %1 in its place").arg(order.node);
    case ChangeWish::Kind::Move:
        return orderText("Move %1").arg(order.node);
    default:
        return order.startsNode ? orderText("Start %1 and let it join").arg(order.node)
                                : orderText("Let %1 join").arg(order.node);
    }
}

QString costWords(const ClientPlan& plan)
{
    QString words = plan.objects() == 0
                        ? orderText("No data has to be copied.")
                        : orderText("%1 (%2) are copied, which takes about %3 on an idle cluster.")
                              .arg(counted(plan.objects(), orderText("key"), orderText("keys")),
                                   sizeWords(plan.bytes()), latencyWords(plan.estimateMs));
    if (!plan.silent.isEmpty())
        words += orderText(" What %1 holds is not known.").arg(listed(plan.silent, orderText("and")));
    return words;
}

QString riskWords(const ClientPlan& plan)
{
    const QString caution = plan.caution.isEmpty() ? QString() : QLatin1Char(' ') + plan.caution;
    if (plan.risk.isEmpty() && plan.consequence.isEmpty())
        return orderText("Every key keeps its quorums during and after the change.") + caution;
    const QString& risk = plan.risk.isEmpty() ? plan.consequence : plan.risk;
    return risk.left(1).toUpper() + risk.mid(1) +
           (risk.endsWith(QLatin1Char('.')) ? QString() : QStringLiteral(".")) + caution;
}

} // namespace ringmaster
