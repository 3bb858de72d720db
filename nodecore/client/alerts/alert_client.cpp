// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/alerts/alert_client.h"

#include "nodecore/client/client_json.h"
#include "nodecore/protocol/words/parameter.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

void joinAlertChannel(std::optional<AlertChannel>& joined, const std::optional<AlertChannel>& ofNode,
                      bool isInUse)
{
    if (!joined || !ofNode)
        return;
    joined->lastSent = std::max(joined->lastSent, ofNode->lastSent);
    if (isInUse && joined->problem.isEmpty())
        joined->problem = ofNode->problem;
}

} // namespace

AlertStatus joinedAlertStatus(const QList<AlertStatus>& statuses)
{
    AlertStatus joined = *std::ranges::max_element(statuses, {}, &AlertStatus::revision);
    const auto sender = std::ranges::find_if(statuses, &AlertStatus::sends);
    joined.sends = sender != statuses.end();
    if (joined.sends)
        joined.node = sender->node;
    joined.waiting = 0;
    for (std::optional<AlertChannel>* channel : {&joined.webhook, &joined.heartbeat}) {
        if (*channel)
            (*channel)->problem.clear();
    }
    for (const AlertStatus& status : statuses) {
        if (status.revision != joined.revision)
            continue;
        joined.waiting += status.waiting;
        joinAlertChannel(joined.webhook, status.webhook, status.sends || status.waiting > 0);
        joinAlertChannel(joined.heartbeat, status.heartbeat, status.sends);
    }
    return joined;
}

QStringList sentencesOf(const AlertTestResult& result)
{
    QStringList sentences;
    const auto add = [&](const std::optional<QString>& problem, const QString& what) {
        if (!problem)
            return;
        sentences.append(problem->isEmpty()
                             ? u"%1 has delivered %2."_s.arg(result.node, what)
                             : u"%1 cannot deliver %2: %3."_s.arg(result.node, what, *problem));
    };
    add(result.webhook, u"a test message"_s);
    add(result.heartbeat, u"a heartbeat"_s);
    return sentences;
}

void AlertClient::status(QObject* context, ClientCallback<AlertStatus> done)
{
    askForMembers(m_cluster, context,
                  [this, context, done = std::move(done)](const ClientResult<ClusterSnapshot>& cluster) {
                      if (cluster)
                          askMembers(reachableMembers(cluster->members), context, done);
                      else
                          done(std::unexpected(cluster.error()));
                  });
}

void AlertClient::askMembers(const MemberList& members, QObject* context, ClientCallback<AlertStatus> done)
{
    m_members.follow(members);
    const auto ask = [this](const MemberSnapshot& member, QObject* call,
                            ClientCallback<AlertStatus> answered) {
        m_members.of(member.name).json(route::alerts, call, parsedBy(alertStatusFrom, std::move(answered)));
    };
    const auto join = [this, context, done = std::move(done)](const MemberAnswers<AlertStatus>& answers) {
        const QList<AlertStatus> statuses = successesOf(answers);
        m_reachesMembers = !statuses.isEmpty();
        if (m_reachesMembers) {
            done(joinedAlertStatus(statuses));
            return;
        }
        // The members' own addresses may lie behind a load balancer.
        m_cluster.json(route::alerts, context, parsedBy(alertStatusFrom, done));
    };
    askEachMember<AlertStatus>(members, context, ask, join);
}

void AlertClient::change(const AlertChange& change, QObject* context, ClientCallback<AlertStatus> done)
{
    m_cluster.send("PUT", route::alerts, toJson(change), context, parsedBy(alertStatusFrom, std::move(done)));
}

void AlertClient::silence(std::chrono::seconds time, QObject* context, ClientCallback<AlertStatus> done)
{
    const bool ends = time.count() == 0;
    const QString query = ends ? QString() : u"?%1=%2"_s.arg(parameter::ttlS).arg(time.count());
    m_cluster.send(ends ? "DELETE" : "PUT", route::alertsQuiet + query, {}, context,
                   parsedBy(alertStatusFrom, std::move(done)));
}

void AlertClient::test(QObject* context, ClientCallback<AlertTestResult> done)
{
    status(context, [this, context, done = std::move(done)](const ClientResult<AlertStatus>& found) {
        if (!found) {
            done(std::unexpected(found.error()));
            return;
        }
        NodeClient& sender = m_reachesMembers ? m_members.of(found->node) : m_cluster;
        sender.post(route::alertsTest, {}, context, parsedBy(alertTestResultFrom, done));
    });
}

} // namespace ringmaster
