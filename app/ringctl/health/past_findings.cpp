// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/health/past_findings.h"

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/base/duration_text.h"
#include "nodecore/client/history/cluster_history.h"
#include "nodecore/client/member_calls.h"

#include <algorithm>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

using HistoryAnswers = MemberAnswers<NodeHistory>;

ClientResult<HistoryAnswers> awaitHistories(const QList<QUrl>& nodes)
{
    NodeClient any(nodes);
    const auto cluster =
        await<ClusterSnapshot>([&](QObject* context, auto done) { askForMembers(any, context, done); });
    if (!cluster)
        return std::unexpected(cluster.error());
    MemberList members = cluster->members;
    members.removeIf([](const MemberSnapshot& member) { return hasLeftRing(member) && !member.reachable; });
    MemberClients clients(members);
    const auto ask = [&](const MemberSnapshot& member, QObject* call, ClientCallback<NodeHistory> done) {
        askForHistory(clients.of(member.name), HistoryParts::Findings, call, std::move(done));
    };
    return await<HistoryAnswers>(
        [&](QObject* context, auto done) { askEachMember<NodeHistory>(members, context, ask, done); });
}

QString episodeText(const Episode& episode)
{
    const Finding& finding = episode.finding;
    const QString lasted = spanText(std::max<qint64>(1, finding.since.secsTo(episode.until)));
    return u"%1  %2  %3, %4 (%5)"_s.arg(
        finding.since.toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss"_s),
        (finding.isPlanned ? u"planned"_s : textOf(finding.severity)).toUpper().leftJustified(8),
        finding.title, episode.isOpen ? u"until now"_s : u"for %1"_s.arg(lasted), finding.code.text());
}

void printEpisodes(const QList<Episode>& episodes, const QStringList& silent)
{
    for (const Episode& episode : episodes)
        print(episodeText(episode));
    if (episodes.isEmpty())
        print(u"The nodes remember no finding of the last week."_s);
    if (!silent.isEmpty())
        print(u"No history came from %1."_s.arg(silent.join(u", "_s)));
}

} // namespace

ClientResult<void> printPastFindings(const QList<QUrl>& nodes, bool asJson)
{
    const ClientResult<HistoryAnswers> answers = awaitHistories(nodes);
    if (!answers)
        return std::unexpected(answers.error());
    std::map<QString, NodeHistory> histories;
    QStringList silent;
    ClientError failure;
    for (const auto& [member, answer] : *answers) {
        if (answer) {
            histories.emplace(member, *answer);
            continue;
        }
        silent.append(member);
        failure = answer.error();
    }
    if (histories.empty())
        return std::unexpected(failure);
    QList<Episode> episodes = mergeHistories(histories).episodes;
    std::ranges::stable_sort(episodes, {}, [](const Episode& episode) { return episode.finding.since; });
    if (!asJson) {
        printEpisodes(episodes, silent);
        return {};
    }
    QJsonArray findings;
    for (const Episode& episode : std::as_const(episodes))
        findings.append(toJson(episode));
    printJson({{history_word::findings, findings}, {u"silent"_s, QJsonArray::fromStringList(silent)}});
    return {};
}

} // namespace ringmaster::ctl
