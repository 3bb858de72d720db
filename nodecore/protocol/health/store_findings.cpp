// SPDX-License-Identifier: GPL-3.0-or-later
// Disks, damage, lost writes and backlogs.
#include "nodecore/protocol/health/evidence.h"

#include <QLocale>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QStringList nodesWithFullDisks(const Evidence& evidence)
{
    QStringList full = evidence.membersWhere([](const ManagedNode& node) { return node.isServerFull; });
    for (const NodeReport& report : evidence.snapshot.reports) {
        if (isDiskFull(report))
            full.append(report.name);
        for (const QString& member : report.fullMembers) {
            // A member's own word is the latest.
            if (member == report.name || evidence.reportOf(member) == nullptr)
                full.append(member);
        }
    }
    return full;
}

// A tenth of a large disk is much room. The store needs its own size again for a rebuild.
bool isFillingUp(const NodeReport& report)
{
    constexpr qint64 ampleBytes = 2'000'000'000;
    return report.freeBytes < report.diskBytes / 10 &&
           report.freeBytes < std::max(ampleBytes, 2 * report.storedBytes);
}

// Full servers hand their data over in turn, unless their certificates have expired there.
Remedy remedyForFullDisks(const Evidence& evidence, const QStringList& full)
{
    const QStringList injected =
        evidence.placesOf(evidence.reporting([](const NodeReport& report) { return report.isFullByFault; }));
    if (std::ranges::all_of(full, [&injected](const QString& place) { return injected.contains(place); }))
        return {
            .advice =
                u"This is an injected fault. Heal it in the window's Faults, or run \"ringctl fault clear\"."_s};
    Remedy remedy{
        .action = evidence.servers.isEmpty() ? RemedyAction::None : RemedyAction::Replace,
        .targets = full,
        .advice =
            u"Free some space, and a node that runs recovers by itself. Otherwise move it to a larger disk."_s};
    const QStringList lockedOut =
        evidence.placesOf(evidence.membersWhere([&evidence](const ManagedNode& node) {
            return node.isServerFull && node.certificateExpires.isValid() &&
                   node.certificateExpires <= evidence.snapshot.now;
        }));
    remedy.losesData =
        lockedOut.size() >= (evidence.view != nullptr ? std::max(1, evidence.view->writeQuorum) : 1);
    if (remedy.losesData)
        remedy.advice += about(
            lockedOut, u" The certificate of %1 has expired, so a move loses the writes that only it has."_s,
            u" The certificates of %1 have expired, so a move loses the writes that only they have."_s);
    return remedy;
}

QList<Finding> diskFindings(const Evidence& evidence)
{
    QList<Finding> findings;
    const bool isOnServers = !evidence.servers.isEmpty();
    const QStringList full = evidence.placesOf(nodesWithFullDisks(evidence));
    if (!full.isEmpty())
        findings.append({.code = FindingCode::DiskFull,
                         .subjects = full,
                         .title = about(full, u"The disk of %1 is full or takes no writes"_s,
                                        u"The disks of %1 are full or take no writes"_s),
                         .remedy = remedyForFullDisks(evidence, full)});
    QStringList named = full;
    for (const QString& node : evidence.reporting(isFillingUp)) {
        const NodeReport& report = *evidence.reportOf(node);
        const QString place = evidence.placesOf({node}).first();
        if (named.contains(place))
            continue;
        named.append(place);
        findings.append({.code = FindingCode::DiskFillsUp,
                         .subjects = {place},
                         .title = u"The disk of %1 is %2 % full"_s.arg(place).arg(
                             std::min<qint64>(99, 100 - 100 * report.freeBytes / report.diskBytes)),
                         .effect = u"%1 are free. On a full disk a node takes only deletes."_s.arg(
                             QLocale::c().formattedDataSize(report.freeBytes, 1, QLocale::DataSizeSIFormat)),
                         .remedy = {.action = isOnServers ? RemedyAction::AddServer : RemedyAction::None,
                                    .advice = u"Free some space, or spread the keys over more nodes."_s}});
    }
    return findings;
}

} // namespace

QList<Finding> storeFindings(const Evidence& evidence)
{
    QList<Finding> findings = diskFindings(evidence);
    const auto add = [&](const std::function<bool(const NodeReport&)>& condition, const auto& describe) {
        const QStringList nodes = evidence.reporting(condition);
        if (nodes.isEmpty())
            return;
        findings.append(describe(nodes, *evidence.reportOf(nodes.first())));
        findings.last().subjects = evidence.placesOf(nodes);
    };
    add([](const NodeReport& report) { return report.lostSlots > 0; },
        [](const QStringList& nodes, const NodeReport&) {
            return Finding{
                .code = FindingCode::WritesLost,
                .severity = FindingSeverity::Critical,
                .title = about(nodes, u"%1 reports that writes may be lost"_s,
                               u"%1 report that writes may be lost"_s),
                .effect = u"Several replicas of some keys have lost their data at the same time."_s,
                .remedy = {.action = RemedyAction::AcceptLoss,
                           .advice = u"If the data folders still exist, start the nodes with them. "
                                     "Otherwise accept the loss, and restore a backup: what is lost "
                                     "then reads as absent."_s,
                           .losesData = true}};
        });
    add([](const NodeReport& report) { return !report.damage.isEmpty(); },
        [](const QStringList& nodes, const NodeReport& first) {
            return Finding{.code = FindingCode::DamagedRecords,
                           .title = about(nodes, u"%1 cannot read parts of its store"_s,
                                          u"%1 cannot read parts of their stores"_s),
                           .effect = first.damage,
                           .remedy = {.action = RemedyAction::Wait,
                                      .advice = u"The node rebuilds its store as soon as all members are up. "
                                                "Check its disk."_s}};
        });
    add([](const NodeReport& report) { return report.damagedRecords > 0 && report.damage.isEmpty(); },
        [](const QStringList& nodes, const NodeReport&) {
            return Finding{.code = FindingCode::DamagedRecords,
                           .title = about(nodes, u"%1 has damaged records"_s, u"%1 have damaged records"_s),
                           .effect = u"Damaged bytes are given to nobody."_s,
                           .remedy = {.action = RemedyAction::Wait,
                                      .advice = u"The other replicas repair them. If this lasts, none has a "
                                                "sound copy; the node's statistics name the keys."_s}};
        });
    add([](const NodeReport& report) { return report.isRefilling; },
        [](const QStringList& nodes, const NodeReport&) {
            return Finding{.code = FindingCode::Refilling,
                           .severity = FindingSeverity::Notice,
                           .title = about(nodes, u"%1 is being refilled"_s, u"%1 are being refilled"_s),
                           .remedy = {.action = RemedyAction::Wait}};
        });
    // Reaping and hints wait for every member, so an absent one is the finding.
    add([](const NodeReport& report) { return !report.backlog.isEmpty() && report.silentMs.isEmpty(); },
        [](const QStringList& nodes, const NodeReport& first) {
            return Finding{
                .code = FindingCode::Backlog,
                .title = about(nodes, u"%1 is behind with its work"_s, u"%1 are behind with their work"_s),
                .effect = first.backlog,
                .remedy = {.advice = u"\"ringctl status\" says what the work waits for."_s}};
        });
    return findings;
}

} // namespace ringmaster
