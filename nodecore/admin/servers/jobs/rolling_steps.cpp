// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/rolling_steps.h"

#include "nodecore/admin/rolling/restart_run.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

ClusterSurvey surveyOf(const Job& job, const ClusterSnapshot& members)
{
    // The surveyor must not outlive an interrupted survey: it would still call back.
    Surveyor surveyor(members.members);
    return job.await<ClusterSurvey>([&](QObject*, auto done) { surveyor.survey(done); })
        .value_or(ClusterSurvey());
}

Result<void> checkQuorums(const Job& job, const ClusterSnapshot& members, const QList<QStringList>& absences,
                          const QStringList& stopped)
{
    ClusterSurvey survey = surveyOf(job, members);
    for (const MemberSnapshot& member : members.members)
        survey.members[member.name].answers = survey.members[member.name].isWell =
            !stopped.contains(member.name);
    if (!survey.snapshot.connected)
        return {};
    for (const QStringList& nodes : absences) {
        if (!survey.couldKeepQuorumsWithout(nodes))
            return failure(ErrorCode::Conflict,
                           u"While %1 %2, some keys have too few replicas for R=%3 or W=%4. Add a node "
                           "first, or accept the pause with --force."_s
                               .arg(nodes.join(u", "_s), nodes.size() == 1 ? u"restarts"_s : u"restart"_s)
                               .arg(members.readQuorum)
                               .arg(members.writeQuorum));
    }
    const auto keeps = [&](const QStringList& nodes) { return survey.keepsQuorumsWithout(nodes); };
    if (stopped.isEmpty() || std::ranges::all_of(absences, keeps))
        return {};
    return failure(ErrorCode::Conflict,
                   u"Without %1, some keys would lose their quorum during a restart. Start %1 first, or "
                   "accept the pause with --force."_s.arg(stopped.join(u", "_s)));
}

// Fails with PreconditionFailed if the new process does not return.
Result<void> followRestart(const Step& step, const QList<QUrl>& members, const RollingRestart& plan,
                           const RestartRun::Process& process)
{
    return membersAt(step.job(), members).and_then([&](const ClusterSnapshot& snapshot) -> Result<void> {
        RestartRun run(snapshot.members, plan);
        run.setProcess(process);
        const auto ended = step.job().await<bool>([&](QObject* context, auto done) {
            QObject::connect(&run, &RestartRun::changed, context, [&run, &step, done] {
                step.report(run.state().status());
                if (run.state().isOver())
                    done(true);
            });
            run.start();
        });
        return ended ? run.outcome() : jobInterrupted();
    });
}

Result<void> takeTurn(const Step& step, const QList<QUrl>& members, const NodeTurn& turn)
{
    return turn.look().and_then([&](const NodeTurn::State& now) {
        if (staysDown(now.process))
            return turn.store();
        if (now.isApplied)
            return turn.store().and_then([&] { return awaitNode(step, turn.name, turn.url, turn.check); });
        if (!now.process.isAlive() || step.job().request.isForced)
            return restartAtOnce(step, turn);
        return followRestart(
            step, members, RollingRestart({turn.name}),
            {.replace = [&turn] { return turn.store().and_then(turn.restart); }, .check = turn.check});
    });
}

Result<void> takeSettingsBack(const Step& step, const Rollout& back, const QString& failed)
{
    Result<void> undone = restartAtOnce(step, *std::ranges::find(back.turns, failed, &NodeTurn::name));
    for (const NodeTurn& turn : back.turns) {
        undone = undone.and_then(turn.look).and_then([&](const NodeTurn::State& now) {
            const bool isUntouched = now.isStored && (now.isApplied || !now.process.isAlive());
            return isUntouched ? Result<void>() : takeTurn(step, back.members, turn);
        });
    }
    return undone;
}

} // namespace

bool staysDown(const ProcessStatus& process)
{
    return process.state == ProcessState::Stopped || process.state == ProcessState::Killed;
}

bool needsRolling(const Rollout& rollout)
{
    return std::ranges::any_of(rollout.turns, [](const NodeTurn& turn) {
        return !turn.planned.isStored || !(staysDown(turn.planned.process) || turn.planned.isApplied);
    });
}

Result<void> checkRolling(const Job& job, const Rollout& rollout)
{
    QList<QStringList> restarting;
    QStringList stopped;
    for (const NodeTurn& turn : rollout.turns) {
        if (turn.planned.process.state == ProcessState::Paused)
            return failure(ErrorCode::Conflict, u"%1 is paused. Resume it first."_s.arg(turn.name));
        if (turn.planned.process.isAlive() && !turn.planned.isApplied)
            restarting.append(QStringList{turn.name});
        if (staysDown(turn.planned.process))
            stopped.append(turn.name);
    }
    return checkAbsences(job, rollout.members, restarting, stopped);
}

Result<void> checkAbsences(const Job& job, const QList<QUrl>& members, const QList<QStringList>& absences,
                           const QStringList& stopped)
{
    if (job.request.isForced || absences.isEmpty())
        return {};
    return membersAt(job, members).and_then([&](const ClusterSnapshot& snapshot) {
        return checkQuorums(job, snapshot, absences, stopped);
    });
}

Result<void> awaitQuorumsWithout(const Step& step, const QList<QUrl>& members, const QStringList& nodes)
{
    if (step.job().request.isForced)
        return {};
    return membersAt(step.job(), members).and_then([&](const ClusterSnapshot& snapshot) -> Result<void> {
        const QDeadlineTimer giveUp(RollingRestart::checkTimeout);
        do {
            const QString why = surveyOf(step.job(), snapshot).whyNeeded(nodes);
            if (why.isEmpty() && !step.job().stop.stop_requested())
                return {};
            if (giveUp.hasExpired())
                return failure(ErrorCode::Unavailable,
                               u"%1 must not stop. %2"_s.arg(nodes.join(u", "_s), why));
            step.report(why);
        } while (step.pause());
        return jobInterrupted();
    });
}

Result<void> awaitReturn(const Step& step, const QList<QUrl>& members, const QString& node, const QUrl& url,
                         const ProcessCheck& check)
{
    // The node may be the only member that can name the others.
    return awaitNode(step, node, url, check).and_then([&] {
        return followRestart(step, members, RollingRestart::returnOf(node), {.replace = {}, .check = check});
    });
}

void addRestarts(Job& job, Rollout rollout, const RestartRecovery& recover)
{
    // The others can restart only when those that have ended are back.
    std::ranges::stable_partition(
        rollout.turns, [](const NodeTurn& turn) { return turn.planned.process.state == ProcessState::Died; });
    for (const NodeTurn& turn : std::as_const(rollout.turns)) {
        const QString text = staysDown(turn.planned.process) ? u"Stay down, and start later with %1"_s
                             : turn.planned.isApplied        ? u"Serve with %1"_s
                                                             : u"Restart with %1"_s;
        const auto work = [members = rollout.members, turn, recover](const Step& step) {
            return takeTurn(step, members, turn).transform_error([&](const Error& error) {
                return error.code == ErrorCode::PreconditionFailed ? recover(step, turn.name, error.message)
                                                                   : error;
            });
        };
        job.add({.subject = turn.name, .text = text.arg(turn.change), .work = work});
    }
}

Result<void> restartAtOnce(const Step& step, const NodeTurn& turn)
{
    return turn.store().and_then(turn.restart).and_then([&] {
        return awaitNode(step, turn.name, turn.url, turn.check);
    });
}

Result<void> planOptionsChange(Job& job, const OptionsChange& change)
{
    if (!needsRolling(change.forward) && change.isKept)
        return {};
    if (Result<void> checked = change.check().and_then([&] { return checkRolling(job, change.forward); });
        !checked)
        return checked;
    addRestarts(job, change.forward, [change](const Step& step, const QString& failed, const QString& why) {
        const Result<void> undone = takeSettingsBack(step, change.back, failed).and_then(change.forget);
        return Error{
            ErrorCode::Unavailable,
            undone ? u"%1\n\nThe change was taken back: all nodes have their previous settings."_s.arg(why)
                   : u"%1\n\nThe change could not be taken back. %2"_s.arg(why, undone.error().message)};
    });
    job.add({.subject = {},
             .text = u"Keep the settings, also for further nodes"_s,
             .work = [keep = change.keep](const Step&) { return keep(); }});
    if (job.request.unset.contains(u"change-log"_s) || job.request.settings.value(u"change-log"_s) == u"0")
        job.addNote(u"The nodes delete their change logs, and clients can no longer follow the changes."_s);
    return {};
}

QString settingsText(const JobRequest& request)
{
    QStringList parts;
    for (const auto& [name, value] : request.settings.asKeyValueRange())
        parts.append(u"%1 = %2"_s.arg(name, value));
    for (const QString& name : request.unset)
        parts.append(u"%1 as by default"_s.arg(name));
    return parts.isEmpty() ? u"the cluster's settings"_s : parts.join(u", "_s);
}

} // namespace ringmaster
