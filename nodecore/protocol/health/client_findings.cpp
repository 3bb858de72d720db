// SPDX-License-Identifier: GPL-3.0-or-later
// What keeps clients out of a cluster that serves: closed ports, refused logins, and access tokens that end.
#include "nodecore/protocol/health/evidence.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// A node that stops closes its ports a moment before its links, so only a later round confirms a failure.
bool isConfirmedFailure(const PortProbe& probe, const Evidence& evidence)
{
    constexpr qint64 shortestFailureMs = 4000;
    const NodeReport* own = evidence.reportOf(probe.node);
    return probe.failingMs >= shortestFailureMs && (own == nullptr || own->notServing.isEmpty());
}

QStringList nodesOfProbes(const QList<PortProbe>& probes)
{
    QStringList nodes;
    for (const PortProbe& probe : probes)
        nodes.append(probe.node);
    nodes.sort();
    nodes.removeDuplicates();
    return nodes;
}

std::optional<Finding> portFinding(const Evidence& evidence, QLatin1StringView port, FindingCode code)
{
    QList<PortProbe> probes = evidence.probesOf(port);
    const bool isHttp = port == client_port::http;
    const bool hasAnyPassed = probes.isEmpty() || std::ranges::any_of(probes, &PortProbe::hasPassed);
    probes.removeIf(
        [&](const PortProbe& probe) { return !probe.isClosed || !isConfirmedFailure(probe, evidence); });
    if (probes.isEmpty())
        return std::nullopt;
    const QStringList nodes = nodesOfProbes(probes);
    // A closed HTTP port also withholds its node's probes, so an open one may show only in its own report.
    const bool isAnyOpen = hasAnyPassed || (isHttp && !evidence.reporting(&NodeReport::wasProbed).isEmpty());
    // A port that no member has ever reached may admit only the clients, or lie behind a translation.
    const bool keepsAllOut = !isAnyOpen && std::ranges::any_of(probes, &PortProbe::hasEverPassed);
    const QString forClients = keepsAllOut ? u"No %1 client can connect."_s.arg(port)
                               : isAnyOpen ? u"Clients must use the other nodes."_s
                                           : u"Clients may be kept out too."_s;
    const PortProbe& first = probes.first();
    return Finding{
        .code = code,
        .severity = keepsAllOut ? FindingSeverity::Critical : FindingSeverity::Warning,
        .subjects = evidence.placesOf(nodes),
        .since = evidence.snapshot.now.addMSecs(-first.failingMs),
        .title = about(nodes, u"The %2 port of %1 is closed"_s, u"The %2 ports of %1 are closed"_s).arg(port),
        .effect = u"A member cannot connect to %1: %2. %3"_s.arg(first.address, first.problem, forClients),
        .remedy = {.advice = u"Open the port in the firewall, for the clients and for the other members."_s}};
}

// Somebody who guesses or scans is refused too. So a short burst is only a notice, and only a client with a
// right secret shows that requests fail.
QList<Finding> loginFindings(const Evidence& evidence)
{
    constexpr qint64 fewestRefusals = 10;
    constexpr qint64 longestBurstMs = 20'000;
    QMap<QString, RefusedLogins> byUser;
    for (const NodeReport& report : evidence.snapshot.reports) {
        for (const RefusedLogins& run : report.refusedLogins) {
            RefusedLogins& all = byUser[run.user];
            const qint64 count = all.count + run.count;
            if (std::pair(run.isProven, run.lastingMs) >= std::pair(all.isProven, all.lastingMs))
                all = run;
            all.count = count;
        }
    }
    QList<Finding> findings;
    for (const RefusedLogins& run : std::as_const(byUser)) {
        if (run.count < fewestRefusals)
            continue;
        findings.append(
            {.code = FindingCode::LoginsRefused,
             .severity = run.isProven                      ? FindingSeverity::Critical
                         : run.lastingMs >= longestBurstMs ? FindingSeverity::Warning
                                                           : FindingSeverity::Notice,
             .subjects = run.user.isEmpty() ? QStringList() : QStringList{run.user},
             .since = evidence.snapshot.now.addMSecs(-run.lastingMs),
             .title = run.user.isEmpty() ? u"Clients are refused at their login"_s
                                         : u"The user %1 is refused"_s.arg(run.user),
             .effect = u"A client at %1 is refused, because %2."_s.arg(run.address, run.reason),
             .remedy = {
                 .advice =
                     run.isProven
                         ? u"Give the client a new one from \"ringctl token create %1\"."_s.arg(run.user)
                         : u"If that client is yours, mend its credentials or rights; otherwise block its address."_s}});
    }
    return findings;
}

QList<Finding> tokenFindings(const Evidence& evidence)
{
    const QDateTime& now = evidence.snapshot.now;
    QMap<QString, ExpiringToken> soonest; // by user
    for (const NodeReport& report : evidence.snapshot.reports) {
        for (const ExpiringToken& token : report.expiringTokens) {
            if (!soonest.contains(token.user) || token.expires < soonest.value(token.user).expires)
                soonest.insert(token.user, token);
        }
    }
    QList<Finding> findings;
    for (const ExpiringToken& token : std::as_const(soonest)) {
        // A program makes and replaces a token that lasts less than a day.
        const bool isShortLived = token.created.addDays(1) > token.expires;
        findings.append(
            {.code = FindingCode::TokenExpires,
             .severity = isShortLived ? FindingSeverity::Notice : FindingSeverity::Warning,
             .subjects = {token.user},
             .title = u"An access token of %1 is in use, and expires in %2"_s.arg(
                 token.user, spanText(std::max<qint64>(1, now.secsTo(token.expires)))),
             .effect = u"Its clients will then be refused."_s,
             .remedy = {.advice = u"Give them a new one from \"ringctl token create %1\", and then run "
                                  "\"ringctl token revoke %2\"."_s.arg(token.user, token.id)}});
    }
    return findings;
}

} // namespace

std::optional<Finding> failedProbeFinding(const Evidence& evidence)
{
    QList<PortProbe> probes = evidence.probesOf(client_port::http) + evidence.probesOf(client_port::redis);
    probes.removeIf(
        [&](const PortProbe& probe) { return probe.isClosed || !isConfirmedFailure(probe, evidence); });
    if (probes.isEmpty())
        return std::nullopt;
    const QStringList nodes = nodesOfProbes(probes);
    return Finding{.code = FindingCode::RequestsFail,
                   .severity = FindingSeverity::Critical,
                   .subjects = evidence.placesOf(nodes),
                   .since = evidence.snapshot.now.addMSecs(-probes.first().failingMs),
                   .title = about(nodes, u"Requests to %1 fail"_s, u"Requests to %1 fail"_s),
                   .effect =
                       u"A member has tried %1: %2."_s.arg(probes.first().address, probes.first().problem),
                   .remedy = {.advice = u"Read the node's log, and look at its disk and its load."_s}};
}

QList<Finding> clientFindings(const Evidence& evidence)
{
    QList<Finding> findings = loginFindings(evidence) + tokenFindings(evidence);
    for (const std::optional<Finding>& finding :
         {portFinding(evidence, client_port::http, FindingCode::PortClosed),
          portFinding(evidence, client_port::redis, FindingCode::RedisPortClosed),
          portFinding(evidence, client_port::avro, FindingCode::AvroPortClosed)}) {
        if (finding)
            findings.append(*finding);
    }
    return findings;
}

} // namespace ringmaster
