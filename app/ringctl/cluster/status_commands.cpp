// SPDX-License-Identifier: GPL-3.0-or-later
// status, ring.
#include "app/ringctl/cluster/status_report.h"
#include "app/ringctl/cluster/version_report.h"
#include "app/ringctl/health/verdict.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/standard_output.h"
#include "app/ringctl/ring/change_watch.h"
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/route.h"

#include <QJsonDocument>
#include <QTime>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds reportInterval{1};

QJsonObject jsonOf(const ClientResult<StatusReport>& report)
{
    if (report)
        return report->json();
    return {{u"error"_s, report.error().word.text()}, {u"message"_s, report.error().message}};
}

// status --watch: repeats the report until Ctrl-C or until the reader closes the output.
// Redraws a terminal every second. Writes to a pipe or file only when the report's fingerprint has changed: a
// block of text, or with --json one line.
// Ctrl-C ends the program at once: there is nothing to clean up.
ExitCode watchStatus(const Invocation& in, const std::function<ClientResult<StatusReport>()>& fetch)
{
    const bool redraws = !in.json && in.isOnTerminal;
    std::optional<QString> lastFingerprint;
    while (flushOutput()) {
        const auto report = fetch();
        const QString text = report ? report->text(in) : report.error().message;
        const QString fingerprint = report ? report->fingerprint() : report.error().word.text();
        const QString time = QTime::currentTime().toString(u"hh:mm:ss"_s);
        if (redraws)
            redraw(text + u"\n\n"_s + time + u", Ctrl-C quits"_s);
        else if (fingerprint != lastFingerprint && in.json)
            printRaw(QJsonDocument(jsonOf(report)).toJson(QJsonDocument::Compact) + '\n');
        else if (fingerprint != lastFingerprint)
            print((lastFingerprint ? u"\n"_s : QString()) + time + u' ' + text);
        lastFingerprint = fingerprint;
        flushOutput();
        pauseFor(reportInterval);
    }
    return ExitCode::Ok;
}

ClientResult<StatusReport> fetchReport(const Invocation& in, NodeClient& client)
{
    const auto snapshot = snapshotWithRingOf(client);
    if (!snapshot)
        return std::unexpected(snapshot.error());
    const StatsByNode stats = statsOf(snapshot->members);
    // Transfers are optional: without an answer the report shows none.
    StatusReport report{.snapshot = *snapshot,
                        .availability = availabilityOf(*snapshot),
                        .progress = progressOfAll(in).value_or(QList<ClientProgress>()),
                        .security = SecurityReport::of(stats),
                        .integrations = {stats},
                        .backlogs = {stats},
                        .stores = StoreReport::of(snapshot->members),
                        .network = NetworkReport::of(*snapshot, stats),
                        .health = awaitHealth(in.nodes, {}),
                        .builds = buildsOf(stats)};
    if (const auto versions = versionsOf(client))
        report.versions = *versions;
    return report;
}

ExitCode status(const Invocation& in)
{
    NodeClient client(in.nodes);
    if (in.isSet(u"watch"_s))
        return watchStatus(in, [&] { return fetchReport(in, client); });
    const auto report = fetchReport(in, client);
    if (!report)
        return fail(report.error(), in.json);
    if (in.json)
        printJson(report->json());
    else
        print(report->text(in));
    return report->isWhole() ? ExitCode::Ok : ExitCode::Quorum;
}

ExitCode ring(const Invocation& in)
{
    NodeClient client(in.nodes);
    if (in.json) {
        const auto answer =
            await<QJsonObject>([&](QObject* context, auto done) { client.json(route::ring, context, done); });
        if (!answer)
            return fail(answer.error(), true);
        printJson(*answer);
        return ExitCode::Ok;
    }
    const auto snapshot = snapshotWithRingOf(client);
    if (!snapshot)
        return fail(snapshot.error(), false);
    print(u"partitioner %1, %2, digest %3"_s.arg(
        snapshot->partitioner, counted(snapshot->tokens.size(), u"token"_s), snapshot->ringDigest));
    QList<QStringList> rows;
    for (const MemberSnapshot& member : snapshot->members)
        rows.append({member.name, QString::number(member.tokens), QString::number(member.primarySlots),
                     QString::number(100.0 * member.primarySlots / slotCount, 'f', 2) + u" %"_s,
                     QString::number(100.0 * member.replicaSlots / slotCount, 'f', 2) + u" %"_s});
    print(table({u"NODE"_s, u"TOKENS"_s, u"SLOTS"_s, u"OWNS"_s, u"HOLDS"_s}, rows, {1, 2, 3, 4}));
    if (in.isSet(u"tokens"_s)) {
        for (const TokenSnapshot& token : snapshot->tokens)
            print(u"%1  %2"_s.arg(token.slot.value, 5)
                      .arg(token.member < 0 ? u"?"_s : snapshot->members.at(token.member).name));
    }
    return ExitCode::Ok;
}

} // namespace

QList<Command> statusCommands()
{
    return {
        {u"status"_s,
         {},
         0,
         u"Show the nodes and whether every key can be read and written."_s,
         u"Lines below the table name lost writes and data that was set aside, and say how far behind a log "
         u"in Kafka is, and which nodes cannot use their registry.\n"
         "During an upgrade, with --verbose and in a pipe, PROTOCOL shows the peer protocols that a node "
         "accepts, and BUILD the commit of its program, or ? if that is unknown.\n"
         "Exit code 4 if some keys cannot be read or written now. With --watch, a terminal is updated every "
         "second; a pipe gets a new report (with --json, a new line) after each change."_s,
         {{u"all"_s, u"Also show members that left or were removed."_s},
          {{u"w"_s, u"watch"_s}, u"Repeat the report until Ctrl-C."_s}},
         status},
        {u"ring"_s,
         {},
         0,
         u"Show each node's share of the ring."_s,
         u"OWNS is the share of the ring for which the node is the first replica, HOLDS the share for which "
         "it holds any replica."_s,
         {{u"tokens"_s, u"Also list every token with its slot and node."_s}},
         ring}};
}

} // namespace ringmaster::ctl
