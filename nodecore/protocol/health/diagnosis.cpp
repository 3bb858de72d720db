// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/health/diagnosis.h"

#include "nodecore/base/types.h"
#include "nodecore/protocol/health/evidence.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool hasCode(const Finding& finding, std::initializer_list<FindingCode> codes)
{
    return std::ranges::any_of(codes, [&finding](FindingCode code) { return finding.code == code; });
}

bool anyHasCode(const QList<Finding>& findings, std::initializer_list<FindingCode> codes)
{
    return std::ranges::any_of(findings, [codes](const Finding& finding) { return hasCode(finding, codes); });
}

// True if the finding takes replicas away, and so can explain failing requests.
bool costsReplicas(const Finding& finding)
{
    using enum FindingCode;
    return hasCode(finding, {ClusterLost, HostKeyChanged, ServerIncomplete, CertificateExpired,
                             AddressChanged, NodePaused, NodeDown, StoreDamaged, ServerDown, ServerWiped,
                             DiskFull, NoAnswer, NodeNotServing, Refilling});
}

// Each node has a copy of this list, and the copies differ for a few seconds after a change.
QStringList dismissedCodes(const Evidence& evidence)
{
    const QList<NodeReport>& reports = evidence.snapshot.reports;
    const auto latest = std::ranges::max_element(reports, {}, &NodeReport::dismissedRevision);
    return latest == reports.end() ? QStringList() : latest->dismissed;
}

// Removes the dismissed findings, and returns their codes.
QStringList takeDismissed(QList<Finding>& findings, const Evidence& evidence)
{
    const QStringList dismissed = dismissedCodes(evidence);
    QStringList taken;
    findings.removeIf([&](const Finding& finding) {
        const bool isDismissed = finding.isDismissible() && dismissed.contains(finding.code.text());
        if (isDismissed && !taken.contains(finding.code.text()))
            taken.append(finding.code.text());
        return isDismissed;
    });
    return taken;
}

QList<Finding> availabilityFindings(const FailingSlots& failing)
{
    if (!failing.isAny())
        return {};
    const bool areOrdinary = failing.reads > 0 || failing.writes > 0;
    return {{.code = areOrdinary              ? FindingCode::KeysUnavailable
                     : failing.strictKeys > 0 ? FindingCode::StrictKeysUnavailable
                                              : FindingCode::RangesUnavailable,
             .severity = FindingSeverity::Critical,
             .title = areOrdinary              ? u"Some keys lack a quorum"_s
                      : failing.strictKeys > 0 ? u"Some strict keys lack a majority"_s
                                               : u"Ranges lack a quorum"_s,
             .effect = effectOf(failing, false),
             .remedy = {.advice = u"\"ringctl status\" says which replicas are missing."_s}}};
}

QList<Finding> failureFindings(const QList<Finding>& findings, const Evidence& evidence)
{
    constexpr qint64 fewestFailures = 10;
    qint64 requests = 0;
    qint64 failures = 0;
    for (const NodeReport& report : evidence.snapshot.reports) {
        requests += report.requests;
        failures += report.failures;
    }
    if (failures < fewestFailures || failures <= requests / 100) {
        const std::optional<Finding> probe = failedProbeFinding(evidence);
        return probe && !anyHasCode(findings, {FindingCode::SlowLink}) ? QList{*probe} : QList<Finding>();
    }
    return {{.code = FindingCode::RequestsFail,
             .severity = FindingSeverity::Critical,
             .title = u"%1 % of the latest requests have failed"_s.arg(qRound(
                 100.0 * static_cast<double>(failures) / static_cast<double>(std::max(requests, failures)))),
             .effect = u"Mistakes of clients are not counted."_s,
             .remedy = {.advice = u"\"ringctl trace\" shows which replicas did not answer."_s}}};
}

// True if a probe has just passed for each kind of port that is probed.
bool haveProbesPassed(const Evidence& evidence)
{
    const QStringList dismissed = dismissedCodes(evidence);
    const auto passes = [&](QLatin1StringView port, FindingCode code) {
        const QList<PortProbe> probes = evidence.probesOf(port);
        return probes.isEmpty() || std::ranges::any_of(probes, &PortProbe::hasPassed) ||
               dismissed.contains(textOf(code));
    };
    return passes(client_port::http, FindingCode::PortClosed) &&
           passes(client_port::redis, FindingCode::RedisPortClosed) &&
           passes(client_port::avro, FindingCode::AvroPortClosed);
}

bool keepsSomeClientOut(const Finding& finding)
{
    using enum FindingCode;
    return finding.code == LoginsRefused || (finding.severity == FindingSeverity::Critical &&
                                             hasCode(finding, {PortClosed, RedisPortClosed, AvroPortClosed}));
}

// The view counts its quorums with the members that it reaches. It may not have noticed an end or a full disk
// yet, and it knows nothing of ports and logins.
bool isServiceProven(const QList<Finding>& findings, const Evidence& evidence)
{
    const NodeReport& view = *evidence.view;
    const QStringList unnoticedEnds = evidence.membersWhere([&](const ManagedNode& node) {
        const bool hasEnded = node.state != ManagedNode::State::Running &&
                              evidence.reportOf(node.name) == nullptr &&
                              node.state != ManagedNode::State::Unknown;
        return hasEnded && view.members.contains(node.name) && !view.silentMs.contains(node.name);
    });
    const QStringList unnoticedDisks = evidence.reporting([&view](const NodeReport& report) {
        return (isDiskFull(report) || report.fullMembers.contains(report.name)) &&
               !view.fullMembers.contains(report.name);
    });
    return view.notServing.isEmpty() && unnoticedEnds.isEmpty() && unnoticedDisks.isEmpty() &&
           haveProbesPassed(evidence) && std::ranges::none_of(findings, keepsSomeClientOut);
}

// Failing requests are the effect of their causes, and a finding of their own only without a cause.
void addEffects(QList<Finding>& findings, const Evidence& evidence)
{
    const NodeReport* view = evidence.view;
    const bool fails = view == nullptr || view->failing.isAny();
    const QString effect = view == nullptr ? u"No node answers."_s
                           : fails || isServiceProven(findings, evidence)
                               ? effectOf(view->failing, view->isFragile)
                               : u"It is not known yet whether requests fail."_s;
    const bool isMinority = view != nullptr && !evidence.snapshot.manager &&
                            2 * view->silentMs.size() >= std::max<qsizetype>(view->members.size(), 1);
    bool isExplained = anyHasCode(findings, {FindingCode::Split});
    for (Finding& finding : findings) {
        if (!costsReplicas(finding))
            continue;
        isExplained = true;
        if (fails)
            finding.severity = FindingSeverity::Critical;
        if (!finding.effect.isEmpty())
            continue;
        finding.effect = effect;
        if (isMinority && hasCode(finding, {FindingCode::ServerDown, FindingCode::NodeDown}))
            finding.effect += u" This is the view of %1, which may itself be cut off."_s.arg(view->name);
    }
    if (!isExplained && view != nullptr)
        findings += fails ? availabilityFindings(view->failing) : failureFindings(findings, evidence);
}

// A remedy that needs the authority's key cannot come first on a machine that lacks the key.
void addMissingAuthority(QList<Finding>& findings, const Evidence& evidence)
{
    const std::optional<ManagerFacts>& manager = evidence.snapshot.manager;
    if (!manager || !manager->isOnServers || manager->holdsAuthority)
        return;
    const bool owesKey = std::ranges::any_of(manager->nodes, &ManagedNode::needsNewKey);
    const bool isNeeded = std::ranges::any_of(findings, [owesKey](const Finding& finding) {
        using enum RemedyAction;
        const ApiWord<RemedyAction>& action = finding.remedy.action;
        if (finding.code == FindingCode::ServerReturned) // its key is revoked already
            return false;
        return action == Replace || action == Reinstall || action == Retire || action == AddServer ||
               action == Renew || action == Continue || finding.code == FindingCode::AddressChanged ||
               ((finding.code == FindingCode::ServerBehind || action == Mend) && owesKey);
    });
    const auto holder = std::ranges::find_if(manager->nodes, [](const ManagedNode& node) {
        return node.state != ManagedNode::State::Unknown && node.state != ManagedNode::State::Missing;
    });
    const QString server = holder != manager->nodes.end() ? holder->server : u"SERVER"_s;
    findings.append(
        {.code = FindingCode::AuthorityMissing,
         .severity = isNeeded ? FindingSeverity::Warning : FindingSeverity::Notice,
         .title = u"This machine lacks the key of the cluster's authority"_s,
         .effect = u"It can neither add nor retire nodes, nor renew certificates."_s,
         .remedy = {
             .action = isNeeded ? RemedyAction::NewAuthority : RemedyAction::None,
             .advice =
                 u"Use the machine that has the key, or take a saved copy with \"ringctl cluster adopt --on %1 --name %2 --authority DIR\". After a new authority, all clients need the new ca.crt."_s
                     .arg(server, evidence.snapshot.cluster)}});
}

void addEffectOnBackups(QList<Finding>& findings, const Evidence& evidence)
{
    const QStringList servers = unheardBackupServers(evidence);
    const auto isOfBackups = [&servers](const QString& subject) { return servers.contains(subject); };
    for (Finding& finding : findings) {
        if (costsReplicas(finding) && std::ranges::any_of(finding.subjects, isOfBackups))
            finding.effect += about(servers, u" Only %1 makes backups, so there may be no new ones."_s,
                                    u" Only %1 make backups, so there may be no new ones."_s);
    }
}

QDateTime startOf(const Finding& finding, const HealthSnapshot& snapshot)
{
    const auto earlier = std::ranges::find(snapshot.earlier, finding.identity(), &Finding::identity);
    const QDateTime since =
        earlier != snapshot.earlier.end() && earlier->since.isValid() ? earlier->since : finding.since;
    return since.isValid() ? std::min(since, snapshot.now) : snapshot.now;
}

// A job restarts, adds and removes nodes one at a time, and keeps every quorum meanwhile.
void markPlanned(QList<Finding>& findings, const Evidence& evidence)
{
    // With the wait of an alert after it, a death during a job is still told within two minutes.
    constexpr qint64 longestRestartSeconds = 50;
    const HealthSnapshot& snapshot = evidence.snapshot;
    for (Finding& finding : findings) {
        const bool isAbsence = hasCode(finding, {FindingCode::NodeDown, FindingCode::PortClosed}) ||
                               (finding.code == FindingCode::ServerDown && !snapshot.manager);
        const bool mayBeOfJob = isAbsence
                                    ? startOf(finding, snapshot).secsTo(snapshot.now) < longestRestartSeconds
                                    : hasCode(finding, {FindingCode::NodeNotServing,
                                                        FindingCode::ServerBehind, FindingCode::Refilling});
        const bool isOfTurn =
            isOfMaintenance(finding, startOf(finding, snapshot).secsTo(snapshot.now), evidence);
        // What was wrong before the job began is not the job's doing.
        const bool wasWrong = std::ranges::any_of(snapshot.earlier, [&finding](const Finding& earlier) {
            return earlier.identity() == finding.identity() && !earlier.isPlanned &&
                   earlier.severity != FindingSeverity::Notice;
        });
        if (!evidence.isJobRunning || !(mayBeOfJob || isOfTurn) || wasWrong ||
            finding.severity == FindingSeverity::Critical)
            continue;
        finding.isPlanned = true;
        finding.severity = FindingSeverity::Notice;
        finding.remedy = {.action = RemedyAction::Wait, .advice = u"A job runs."_s};
    }
}

QString verdictOf(const ClusterHealth& health, const Evidence& evidence)
{
    if (evidence.view == nullptr)
        return u"No node answers"_s;
    const FailingSlots& failing = evidence.view->failing;
    if (failing.reads >= slotCount && failing.writes >= slotCount)
        return u"All requests fail"_s;
    if (!failing.isAny() && anyHasCode(health.findings, {FindingCode::WritesLost}))
        return u"Writes may be lost"_s;
    if (health.keepsClientsOut())
        return u"Clients cannot connect"_s;
    if (health.severity() == FindingSeverity::Critical)
        return u"Some requests fail"_s;
    if (health.severity() == FindingSeverity::Warning)
        return u"The cluster serves, but needs attention"_s;
    if (health.doubtsService)
        return u"It is not known yet whether clients are served"_s;
    return health.findings.isEmpty() ? u"All is well"_s : u"Every key can be read and written"_s;
}

ClusterHealth healthWithOnly(Finding finding, const QString& verdict, const HealthSnapshot& snapshot)
{
    finding.since = startOf(finding, snapshot);
    return {.cluster = snapshot.cluster,
            .observer = snapshot.observer,
            .time = snapshot.now,
            .verdict = verdict,
            .findings = {finding},
            .inOrder = {}};
}

// Names only what was looked at.
QString inOrderOf(const QList<Finding>& findings, const Evidence& evidence)
{
    using enum FindingCode;
    const QStringList heard = evidence.placesOf(evidence.reporting(
        [&evidence](const NodeReport& report) { return !evidence.snapshot.unheard.contains(report.name); }));
    if (heard.isEmpty())
        return {};
    const bool areAllHeard = heard == evidence.placesOf(evidence.members);
    const std::optional<ManagerFacts>& manager = evidence.snapshot.manager;
    QStringList topics;
    const auto check = [&](const QString& topic, bool isChecked, std::initializer_list<FindingCode> codes) {
        if (isChecked && !anyHasCode(findings, codes))
            topics.append(topic);
    };
    check(u"disks"_s, std::ranges::all_of(evidence.snapshot.reports, &NodeReport::diskBytes),
          {DiskFull, DiskFillsUp});
    check(u"stores"_s, true, {StoreDamaged, DamagedRecords, WritesLost, Refilling, Backlog});
    check(u"links"_s, heard.size() > 1, {Split, SlowLink});
    QStringList probed;
    for (const PortProbe& probe : evidence.probesOf(client_port::http))
        probed.append(probe.hasPassed ? probe.node : QString());
    check(u"ports"_s, std::ranges::includes(evidence.placesOf(probed), heard),
          {PortClosed, RedisPortClosed, AvroPortClosed, RequestsFail});
    check(u"clocks"_s, heard.size() > 1, {ClockSkew});
    check(u"certificates"_s, evidence.view->certificateExpires.isValid(),
          {ServerIncomplete, CertificateExpired, CertificateExpires});
    check(u"backups"_s, evidence.view->server && areAllHeard,
          {ServerIncomplete, TimerLost, BackupMissing, BackupFailed, BackupOld, BackupCopyFailed, NoBackups});
    check(u"restarts"_s, manager && manager->isOnServers, {ServerIncomplete, Unsupervised});
    if (topics.isEmpty())
        return {};
    const QString last = topics.takeLast();
    QString sentence =
        (topics.isEmpty() ? last : topics.join(u", "_s) + u" and "_s + last) + u" are in order"_s;
    sentence[0] = sentence[0].toUpper();
    return sentence + (areAllHeard ? u"."_s : about(heard, u" on %1."_s, u" on %1."_s));
}

} // namespace

void HealthSnapshot::take(const QString& node, const std::expected<QJsonObject, QString>& answer,
                          const QDateTime& asked)
{
    const std::optional<NodeReport> report = nodeReportFrom(answer.value_or(QJsonObject()), asked);
    // Another program may have taken the address.
    const bool isAddress = node.contains(u':');
    if (report && (isAddress || report->name == node) && (cluster.isEmpty() || report->cluster == cluster)) {
        unheard.remove(node);
        reports.append(*report);
    } else {
        unheard.insert(node, answer ? u"Another program answers at the address of %1."_s.arg(node)
                                    : answer.error());
    }
}

ClusterHealth diagnose(const HealthSnapshot& snapshot)
{
    const Evidence evidence(snapshot);
    if (const std::optional<Finding> exclusion = exclusionFinding(evidence))
        return healthWithOnly(*exclusion, u"This node is not part of the cluster"_s, snapshot);
    if (const std::optional<Finding> incompleteness = incompletenessFinding(evidence))
        return healthWithOnly(*incompleteness, u"The cluster is not complete"_s, snapshot);
    QList<Finding> findings = absenceFindings(evidence) + serverFindings(evidence);
    if (!anyHasCode(findings, {FindingCode::ClusterLost})) {
        findings += networkFindings(evidence) + storeFindings(evidence);
        findings += backupFindings(evidence) + upkeepFindings(evidence);
        findings += clientFindings(evidence) + precautionFindings(evidence);
    }
    // An expired login explains why no node answers this manager.
    if (anyHasCode(findings, {FindingCode::CertificateExpired}))
        findings.removeIf([](const Finding& finding) { return finding.code == FindingCode::NoAnswer; });
    // A closed port explains a missing report.
    if (const auto closed = std::ranges::find(findings, ApiWord(FindingCode::PortClosed), &Finding::code);
        closed != findings.end())
        findings.removeIf([places = closed->subjects](const Finding& finding) {
            return finding.code == FindingCode::Unknown && finding.severity == FindingSeverity::Notice &&
                   std::ranges::includes(places, finding.subjects);
        });
    const QString inOrder = inOrderOf(findings + failureFindings(findings, evidence), evidence);
    const QStringList dismissed = takeDismissed(findings, evidence);
    addEffects(findings, evidence);
    addEffectOnBackups(findings, evidence);
    markPlanned(findings, evidence);
    addMissingAuthority(findings, evidence);
    for (Finding& finding : findings)
        finding.since = startOf(finding, snapshot);
    // Notices come last, unless the later remedies should wait for their end.
    std::ranges::stable_sort(findings, {}, [](const Finding& finding) {
        return std::pair(finding.severity == FindingSeverity::Notice &&
                             finding.remedy.action != RemedyAction::Wait,
                         finding.code.value());
    });
    ClusterHealth health{.cluster = evidence.view != nullptr ? evidence.view->cluster : snapshot.cluster,
                         .observer = evidence.view != nullptr ? evidence.view->name : QString(),
                         .time = snapshot.now,
                         .verdict = {},
                         .findings = findings,
                         .inOrder = inOrder,
                         .dismissed = dismissed,
                         .doubtsService = evidence.view != nullptr && !isServiceProven(findings, evidence)};
    health.verdict = verdictOf(health, evidence);
    return health;
}

bool speaksForCluster(const HealthSnapshot& snapshot)
{
    const Evidence evidence(snapshot);
    const auto isUp = [&evidence](const QString& member) { return evidence.isUp(member); };
    return !exclusionFinding(evidence) &&
           2 * std::ranges::count_if(evidence.members, isUp) >= evidence.members.size();
}

} // namespace ringmaster
