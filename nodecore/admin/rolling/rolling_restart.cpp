// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/rolling/rolling_restart.h"

#include <limits>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString checkingStatus(const QString& node)
{
    return u"Checking that every key keeps its quorums without %1."_s.arg(node);
}

} // namespace

RollingRestart::RollingRestart(QStringList nodes, Time timeout)
    : m_nodes(std::move(nodes))
    , m_timeout(timeout)
    , m_status(checkingStatus(node()))
{
    if (m_nodes.isEmpty())
        enter(Stage::Done, {}, u"There is no node to restart."_s);
}

RollingRestart RollingRestart::returnOf(const QString& node)
{
    RollingRestart run({node});
    run.m_stage = Stage::Asking;
    run.restartAccepted({});
    return run;
}

void RollingRestart::observe(const ClusterSurvey& survey, Time now)
{
    if (m_stage == Stage::Checking)
        check(survey, now);
    else if (m_stage == Stage::Returning || m_stage == Stage::Linking || m_stage == Stage::HandingOff)
        awaitReturn(survey, now); // a node that has returned may fail again
}

void RollingRestart::check(const ClusterSurvey& survey, Time now)
{
    const MemberSurvey own = survey.members.value(node());
    const bool isRingKnown = survey.snapshot.connected && !survey.isRingChanging;
    if (isRingKnown && !survey.couldKeepQuorumsWithout({node()}))
        return end(
            Stage::Stopped,
            u"Without %1 some keys have too few replicas for R=%2 or W=%3, even if all other nodes are "
            "up."_s.arg(node())
                .arg(survey.snapshot.readQuorum)
                .arg(survey.snapshot.writeQuorum));
    const QString why = obstacle(survey);
    if (why.isEmpty()) {
        m_oldProcess = own.process;
        enter(Stage::Asking, now, u"Asking %1 to restart."_s.arg(node()));
    } else if (now - m_since >= checkTimeout) {
        end(Stage::Stopped, u"%1 was not restarted. %2"_s.arg(node(), why));
    } else {
        m_status = u"Waiting to restart %1. %2"_s.arg(node(), why);
    }
}

// Returns why node() must not restart now; empty if it may.
QString RollingRestart::obstacle(const ClusterSurvey& survey) const
{
    if (const MemberSurvey own = survey.members.value(node()); !own.answers)
        return u"It does not answer. %1"_s.arg(own.problem).trimmed();
    return survey.whyNeeded({node()});
}

void RollingRestart::restartAccepted(Time now)
{
    if (m_stage == Stage::Asking)
        enter(Stage::Returning, now, u"Waiting for %1 to serve again."_s.arg(node()));
}

void RollingRestart::restartRefused(const QString& why)
{
    if (m_stage == Stage::Asking)
        end(Stage::Stopped, u"%1 did not accept the restart. %2"_s.arg(node(), why));
}

void RollingRestart::awaitReturn(const ClusterSurvey& survey, Time now)
{
    const MemberSurvey own = survey.members.value(node());
    const bool isOldProcess = own.answers && own.process == m_oldProcess;
    if (own.isWell && !isOldProcess) {
        if (m_stage == Stage::Returning) {
            m_fewestHints = std::numeric_limits<qint64>::max();
            enter(Stage::Linking, now, {});
        }
        return awaitLinks(survey, now);
    }
    keepWaiting(now, u"Waiting for %1 to serve again."_s.arg(node()),
                u"%1 did not come back. %2"_s.arg(node(), isOldProcess ? u"Its old process still runs."_s
                                                                       : own.problem));
}

void RollingRestart::awaitLinks(const ClusterSurvey& survey, Time now)
{
    const QString unlinked = survey.unlinkedWith(node()).join(u", "_s);
    if (unlinked.isEmpty())
        return awaitHandoff(survey, now);
    keepWaiting(now, u"Waiting for the links between %1 and %2."_s.arg(node(), unlinked),
                u"%1 serves again, but has no link with %2."_s.arg(node(), unlinked));
}

void RollingRestart::awaitHandoff(const ClusterSurvey& survey, Time now)
{
    const qint64 hints = survey.deliverableHints();
    if (hints == 0) {
        if (++m_completed < m_nodes.size())
            return enter(Stage::Checking, now, checkingStatus(node()));
        return enter(Stage::Done, now,
                     m_nodes.size() == 1 ? u"%1 is restarted and back."_s.arg(m_nodes.first())
                                         : u"All %1 nodes are restarted and back."_s.arg(m_nodes.size()));
    }
    if (hints < m_fewestHints) {
        m_fewestHints = hints;
        enter(Stage::HandingOff, now, {});
    }
    keepWaiting(now, u"Waiting for hinted handoff after the restart of %1: %2 left."_s.arg(node()).arg(hints),
                u"%1 serves again, but hinted handoff makes no progress: %2 left."_s.arg(node()).arg(hints));
}

void RollingRestart::cancel()
{
    if (!isOver())
        end(Stage::Cancelled, m_stage == Stage::Checking
                                  ? u"Cancelled."_s
                                  : u"Cancelled; %1 completes its restart by itself."_s.arg(node()));
}

void RollingRestart::enter(Stage stage, Time now, const QString& status)
{
    m_stage = stage;
    m_since = now;
    m_status = status;
}

void RollingRestart::keepWaiting(Time now, const QString& status, const QString& failure)
{
    if (now - m_since >= m_timeout)
        end(Stage::Stopped, failure);
    else
        m_status = status;
}

void RollingRestart::end(Stage stage, const QString& why)
{
    const bool wasAsked =
        m_stage != Stage::Checking && (m_stage != Stage::Asking || stage == Stage::Cancelled);
    const QStringList left = m_nodes.mid(m_completed + (wasAsked ? 1 : 0));
    m_stage = stage;
    m_status = left.isEmpty() ? why : u"%1 Not restarted: %2."_s.arg(why, left.join(u", "_s));
}

QStringList membersToRestart(const QList<MemberSnapshot>& members)
{
    QStringList names;
    for (const MemberSnapshot& member : members) {
        if (!hasLeftRing(member))
            names.append(member.name);
    }
    return names;
}

} // namespace ringmaster
