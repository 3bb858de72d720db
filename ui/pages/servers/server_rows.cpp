// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/server_rows.h"

#include "ui/session/cluster_source.h"
#include "ui/session/words.h"
#include "ui/widgets/nodes/node_list_model.h"

#include <QRegularExpression>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr qsizetype shownBuildDigits = 6;
constexpr double crowdedDisk = 0.85;
constexpr double fullDisk = 0.97;

// What is known of one node on a server. Each may be null.
struct NodeOnServer {
    const NodeRecord* record = nullptr;
    const ServerStatus* server = nullptr;
    const ProcessStatus* process = nullptr;
};

QString firstLineOf(const QString& text)
{
    return visibleText(text.section(u'\n', 0, 0));
}

ServerCell serverCell(const NodeRow& node, const NodeOnServer& on, const ServerRowSources& from)
{
    const MemberSnapshot* member = from.cluster.member(node.name);
    QStringList details;
    if (member != nullptr && !member->zone.isEmpty())
        details.append(ServerRow::tr("zone %1").arg(member->zone));
    if (on.record == nullptr) {
        const bool isHere = from.servers == nullptr && node.hasProcess;
        return {isHere ? ServerRow::tr("This machine") : visibleText(node.address.section(u':', 0, -2)),
                visibleText(details.value(0))};
    }
    const QString name = visibleText(on.record->server);
    if (on.server != nullptr && !on.server->problem.isEmpty())
        return {name,
                on.server->hasNewHostKey ? ServerRow::tr("a host key has changed")
                                         : ServerRow::tr("does not answer over ssh"),
                Health::Bad, visibleLines(on.server->problem)};
    if (on.server != nullptr && !on.server->system.isEmpty())
        details.prepend(on.server->system);
    if (on.server != nullptr && !on.server->jumpHost.isEmpty())
        details.append(ServerRow::tr("through %1").arg(on.server->jumpHost));
    return {name, visibleText(details.join(QStringLiteral(" · ")))};
}

ServerCell stateCell(const NodeRow& node, const NodeOnServer& on, qint64 uptime)
{
    ServerCell cell{stateWords(node), visibleText(detailWords(node)), healthOf(node.state), viewWords(node)};
    if (!node.problem.isEmpty())
        cell.tip += u'\n' + visibleLines(node.problem);
    const bool isDown = node.state == NodeState::Down;
    if (node.state == NodeState::Up && !node.isCutOff && uptime > 0) {
        cell.text = ServerRow::tr("Up %1").arg(ageWords(uptime));
        cell.number = uptime;
    } else if (on.process == nullptr) {
        if (isDown && on.server != nullptr && !on.server->problem.isEmpty())
            cell = {ServerRow::tr("Unknown"),
                    on.server->hasNewHostKey ? ServerRow::tr("ssh does not log in")
                                             : ServerRow::tr("its server does not answer"),
                    Health::Bad, cell.tip};
    } else if (isDown && on.process->state == ProcessState::Missing && on.record != nullptr &&
               on.record->isRefilled) {
        cell = {ServerRow::tr("Not installed yet"), ServerRow::tr("its replacement is not finished"),
                Health::Warning};
    } else if (isDown && !on.process->isAlive()) {
        const bool isMissing = on.process->state == ProcessState::Missing;
        cell.text = isMissing ? ServerRow::tr("Missing") : ServerRow::tr("Has ended");
        cell.detail =
            firstLineOf(on.process->problem).remove(QRegularExpression(QStringLiteral("^\\S+ has ended: ")));
    } else if (node.state == NodeState::Stopped && on.process->state == ProcessState::Killed) {
        cell.text = ServerRow::tr("Killed");
    } else if (node.state == NodeState::Starting && on.process->uptimeSeconds > longestStartSeconds) {
        cell.text = ServerRow::tr("Runs, does not serve");
    }
    return cell;
}

void addDisk(ServerRow& row, const ServerStatus* server, qint64 reportedFree)
{
    const bool hasSize = server != nullptr && server->diskBytes > 0;
    if (!hasSize && reportedFree <= 0)
        return;
    ServerCell& cell = row.cells[ServerColumn::Disk];
    cell.text = ServerRow::tr("%1 free").arg(sizeWords(hasSize ? server->freeBytes : reportedFree));
    cell.number = hasSize ? server->freeBytes : reportedFree;
    if (!hasSize)
        return;
    const double used = 1 - static_cast<double>(server->freeBytes) / static_cast<double>(server->diskBytes);
    row.diskUsed = std::clamp(used, 0.0, 1.0);
    if (used >= crowdedDisk)
        cell.health = used >= fullDisk ? Health::Bad : Health::Warning;
}

void addReboot(ServerRow& row, const ProcessStatus* process)
{
    if (process == nullptr || process->state == ProcessState::Missing)
        return;
    const bool isOnPurpose =
        process->state == ProcessState::Stopped || process->state == ProcessState::Killed;
    row.hasRebootRemedy = !process->returnsAfterReboot && !isOnPurpose && !process->rebootRemedy.isEmpty();
    ServerCell& cell = row.cells[ServerColumn::Reboot];
    cell.text = process->returnsAfterReboot && !isOnPurpose ? ServerRow::tr("starts by itself")
                                                            : ServerRow::tr("stays down");
    if (row.hasRebootRemedy)
        cell = {ServerRow::tr("stays down · Fix…"), {}, Health::Warning, visibleLines(process->rebootRemedy)};
}

void addCertificate(ServerRow& row, const QDateTime& expires, const QDateTime& now)
{
    if (!expires.isValid())
        return;
    const qint64 left = now.secsTo(expires);
    ServerCell& cell = row.cells[ServerColumn::Certificate];
    cell.text = left > 0 ? ServerRow::tr("%1 left").arg(ageWords(left)) : ServerRow::tr("has expired");
    cell.number = expires.toSecsSinceEpoch();
    if (left <= NodeSecurity::warningTime.count())
        cell.health = left > 0 ? Health::Warning : Health::Bad;
}

bool haveSeveralBuilds(const ServerFacts& facts)
{
    const QList<NodeRecord> nodes = facts.record.activeNodes();
    return std::ranges::any_of(nodes,
                               [&](const NodeRecord& node) { return node.build != nodes.first().build; });
}

ServerRow rowOfNode(const NodeRow& node, const ServerRowSources& from)
{
    NodeOnServer on;
    if (from.servers != nullptr) {
        on.record = from.servers->record.node(node.name);
        on.server = on.record != nullptr ? from.servers->server(on.record->server) : nullptr;
        on.process = from.servers->process(node.name);
    }
    const NodeVitals report = from.reports.value(node.name);
    const MemberSnapshot* member = from.cluster.member(node.name);
    ServerRow row;
    row.node = node;
    row.cells[ServerColumn::Server] = serverCell(node, on, from);
    row.cells[ServerColumn::Node] = {visibleText(node.name), visibleText(node.address)};
    row.cells[ServerColumn::State] =
        stateCell(node, on, on.process != nullptr ? on.process->uptimeSeconds : report.uptimeSeconds);
    const bool runsKnownVersion = member != nullptr && member->reachable && !member->version.isEmpty();
    if (on.process != nullptr && !runsKnownVersion)
        row.cells[ServerColumn::Version] = {visibleText(on.process->version)};
    else if (member != nullptr)
        row.cells[ServerColumn::Version] = {visibleText(member->version)};
    if (on.process != nullptr) {
        ServerCell& version = row.cells[ServerColumn::Version];
        version.tip = visibleText(on.process->build);
        if (haveSeveralBuilds(*from.servers)) // which may have one version
            version.detail = version.tip.section(u'-', -1).left(shownBuildDigits);
    }
    addDisk(row, on.server, report.freeBytes);
    addReboot(row, on.process);
    if (report.security.tls)
        addCertificate(row, QDateTime::fromSecsSinceEpoch(report.security.certificateExpires), from.now);
    else if (on.record != nullptr && !node.isFormer)
        addCertificate(row, on.record->certificateExpires(), from.now);
    const auto isAlarming = [&](ServerColumn column) { return row.cells.value(column).health.has_value(); };
    row.needsAttention = isInTrouble(node) || isAlarming(ServerColumn::Server) ||
                         isAlarming(ServerColumn::Certificate) ||
                         row.cells.value(ServerColumn::Disk).health == Health::Bad;
    return row;
}

} // namespace

QList<ServerRow> serverRows(const ServerRowSources& from)
{
    QList<ServerRow> rows;
    rows.reserve(from.cluster.nodes.size());
    for (const NodeRow& node : from.cluster.nodes)
        rows.append(rowOfNode(node, from));
    return rows;
}

} // namespace ringmaster
