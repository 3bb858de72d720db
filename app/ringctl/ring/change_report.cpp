// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/ring/change_report.h"

#include "app/ringctl/parts/output.h"
#include "nodecore/base/duration_text.h"
#include "nodecore/protocol/answers/fields.h"

#include <QJsonArray>

#include <algorithm>
#include <map>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QString percent(int ofSlots)
{
    return QString::number(100.0 * ofSlots / slotCount, 'f', 1) + u" %"_s;
}

QString arrow(const QString& before, const QString& after)
{
    return before == after ? before : before + u" → "_s + after;
}

QString loadTable(const ClientPlan& plan)
{
    QList<QStringList> rows;
    for (const ClientPlan::Node& node : plan.nodes)
        rows.append({node.name,
                     arrow(QString::number(node.before.tokens), QString::number(node.after.tokens)),
                     arrow(percent(node.before.primarySlots), percent(node.after.primarySlots)),
                     arrow(percent(node.before.replicaSlots), percent(node.after.replicaSlots))});
    return table({u"NODE"_s, u"TOKENS"_s, u"OWNS"_s, u"HOLDS"_s}, rows);
}

QString flowTable(const ClientPlan& plan)
{
    QList<QStringList> rows;
    for (const ClientPlan::Flow& flow : plan.flows)
        rows.append({flow.from, flow.to, QString::number(flow.slotCount), QString::number(flow.objects),
                     bytesText(flow.bytes)});
    return table({u"FROM"_s, u"TO"_s, u"SLOTS"_s, u"KEYS"_s, u"BYTES"_s}, rows, {2, 3, 4});
}

QString summary(const ClientPlan& plan)
{
    const qint64 objects = plan.objects();
    QString text = objects == 0
                       ? u"No data moves."_s
                       : u"Moves %1, about %2, in %3 if the cluster is idle."_s.arg(
                             counted(objects, u"key"_s), bytesText(plan.bytes()), timeText(plan.estimateMs));
    if (!plan.silent.isEmpty())
        text += u"\nThe data on %1 is not included: no answer."_s.arg(plan.silent.join(u", "_s));
    return text + (plan.risk.isEmpty() ? u"\nEvery key keeps its quorums during and after the change."_s
                                       : u"\nAT RISK: %1."_s.arg(plan.risk));
}

// The members that change, as reported by all nodes; sorted by name.
std::map<QString, ClientProgress::Changing> changingIn(const QList<ClientProgress>& nodes)
{
    std::map<QString, ClientProgress::Changing> members;
    for (const ClientProgress& node : nodes) {
        for (const ClientProgress::Changing& member : node.members)
            members.insert_or_assign(member.node, member);
    }
    return members;
}

QString changingText(const ClientProgress::Changing& member)
{
    QString text = u"%1 is %2 (%3"_s.arg(member.node, member.state.text(), member.kind.text());
    if (!member.replaces.isEmpty())
        text += u' ' + member.replaces;
    if (member.targetTokens)
        text += u", %1 → %2 tokens"_s.arg(member.tokens).arg(*member.targetTokens);
    return text + u')';
}

} // namespace

QString timeText(double ms)
{
    return ms < 1000 ? u"under a second"_s : u"about "_s + spanText(qRound64(ms / 1000));
}

QString planText(const ClientPlan& plan)
{
    QStringList parts{loadTable(plan)};
    if (!plan.flows.isEmpty())
        parts.append(flowTable(plan));
    parts.append(summary(plan));
    if (!plan.caution.isEmpty())
        parts.append(plan.caution);
    return parts.join(u"\n\n"_s);
}

QJsonObject planJson(const ClientPlan& plan)
{
    QJsonArray nodes;
    for (const ClientPlan::Node& node : plan.nodes) {
        QJsonObject object = answerJson(node);
        if (node.tokens.isEmpty())
            object.insert(u"slots"_s, QJsonArray());
        nodes.append(object);
    }
    QJsonObject json = answerJson(plan);
    json.insert(u"nodes"_s, nodes);
    json.insert(u"objects"_s, plan.objects());
    json.insert(u"bytes"_s, plan.bytes());
    return json;
}

// Both nodes of a transfer report it: use the receiver's figures.
QString transfersText(const QList<ClientProgress>& nodes)
{
    QList<QStringList> rows;
    for (const ClientProgress& node : nodes) {
        for (const ClientTransfer& transfer : node.transfers) {
            if (transfer.taken.keys > 0)
                rows.append(
                    {transfer.peer, node.node, QString::number(transfer.taken.keys),
                     bytesText(transfer.taken.bytes), QString::number(transfer.keysLeft),
                     QString::number(transfer.keysPerSecond),
                     transfer.timeLeftMs && transfer.keysLeft > 0 ? timeText(*transfer.timeLeftMs) : u"-"_s});
        }
    }
    if (rows.isEmpty())
        return {};
    return table({u"FROM"_s, u"TO"_s, u"KEYS"_s, u"BYTES"_s, u"KEYS LEFT"_s, u"KEYS/S"_s, u"TIME LEFT"_s},
                 rows, {2, 3, 4, 5, 6});
}

QJsonArray transfersJson(const QList<ClientProgress>& nodes)
{
    QJsonArray transfers;
    for (const ClientProgress& node : nodes) {
        for (const ClientTransfer& transfer : node.transfers) {
            if (transfer.taken.keys == 0)
                continue;
            QJsonObject object{{u"from"_s, transfer.peer},
                               {u"to"_s, node.node},
                               {u"keys"_s, transfer.taken.keys},
                               {u"bytes"_s, transfer.taken.bytes},
                               {u"keys_left"_s, transfer.keysLeft},
                               {u"keys_per_second"_s, transfer.keysPerSecond},
                               {u"bytes_per_second"_s, transfer.bytesPerSecond}};
            if (transfer.timeLeftMs)
                object.insert(u"time_left_ms"_s, *transfer.timeLeftMs);
            transfers.append(object);
        }
    }
    return transfers;
}

QString fullMembersText(const QStringList& members)
{
    return u"No writes are taken on %1: if data must go there, the change waits until that ends."_s.arg(
        members.join(u", "_s));
}

QString progressText(const QList<ClientProgress>& nodes)
{
    QStringList lines;
    for (const auto& [name, member] : changingIn(nodes))
        lines.append(changingText(member));
    if (lines.isEmpty() && std::ranges::any_of(nodes, &ClientProgress::changing))
        return u"A change is ending. Until then, strict keys need a majority of the earlier ring too. If members are down, start or remove them."_s;
    if (lines.isEmpty())
        return u"No change of the ring is in progress."_s;
    QList<QStringList> rows;
    for (const ClientProgress& node : nodes) {
        if (node.incomingSlots > 0)
            rows.append({node.node, QString::number(node.incomingSlots),
                         QString::number(node.incomingObjects), node.caughtUp ? u"yes"_s : u"no"_s});
    }
    if (!rows.isEmpty())
        lines.append(u'\n' + table({u"TO"_s, u"SLOTS"_s, u"KEYS SO FAR"_s, u"COMPLETE"_s}, rows, {1, 2}));
    if (const QString transfers = transfersText(nodes); !transfers.isEmpty())
        lines.append(u'\n' + transfers);
    return lines.join(u'\n');
}

QJsonObject progressJson(const QList<ClientProgress>& nodes)
{
    QJsonArray members;
    for (const auto& [name, member] : changingIn(nodes))
        members.append(answerJson(member));
    QJsonArray incoming;
    for (const ClientProgress& node : nodes) {
        if (node.incomingSlots > 0)
            incoming.append(QJsonObject{{u"node"_s, node.node},
                                        {u"slots"_s, node.incomingSlots},
                                        {u"objects"_s, node.incomingObjects},
                                        {u"caught_up"_s, node.caughtUp}});
    }
    return {{u"members"_s, members}, {u"incoming"_s, incoming}, {u"transfers"_s, transfersJson(nodes)}};
}

} // namespace ringmaster::ctl
