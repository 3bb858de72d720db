// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/servers/job_command.h"

#include "app/common/interrupt.h"
#include "app/ringctl/cluster/local_options.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/ring_change.h"
#include "app/ringctl/servers/server_options.h"
#include "app/ringctl/servers/ssh_prompt.h"
#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/job_run.h"
#include "nodecore/admin/servers/record_json.h"
#include "nodecore/admin/servers/ssh/shell_words.h"
#include "nodecore/base/typed_text.h"

#include <QDir>
#include <QElapsedTimer>
#include <QEventLoop>

#include <cstdio>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 detailIntervalMs = 3000;

// The others lose nothing and restart nothing, or the user has typed the cluster's name.
bool needsConfirmation(JobKind kind)
{
    using enum JobKind;
    return QList{Rejoin, Add, Replace, Retire, Configure, Upgrade, GoBack, Maintain, NewAuthority}.contains(
        kind);
}

// The plan goes to standard output, and the progress to standard error.
class JobPrinter {
public:
    void show(const JobPlan& plan)
    {
        if (plan.steps.isEmpty() || !std::exchange(m_hasPlan, true))
            return showPlan(plan);
        for (qsizetype i = 0; i < plan.steps.size(); ++i)
            showStep(plan, i);
    }

    // Those that the plan did not have yet.
    void showNotes(const JobPlan& plan)
    {
        for (const QString& text : plan.notes) {
            if (!m_notes.contains(text))
                print(m_notes.emplace_back(text));
        }
    }

private:
    struct Shown {
        JobStep step;
        QElapsedTimer sinceStart;
        qint64 lastLineMs = 0;
    };

    void showPlan(const JobPlan& plan)
    {
        if (plan.steps.isEmpty())
            return;
        QList<QStringList> rows;
        for (const JobStep& step : plan.steps)
            rows.append({QString::number(rows.size() + 1), step.subject, step.text});
        print(plan.title + u":\n"_s + table({u"STEP"_s, u"ON"_s, u"WHAT"_s}, rows, {0}));
        showNotes(plan);
        std::fflush(stdout);
    }

    void showStep(const JobPlan& plan, qsizetype index)
    {
        const JobStep& step = plan.steps.at(index);
        Shown& shown = m_steps[index];
        if (step.state == JobStep::State::Waiting || std::exchange(shown.step, step) == step)
            return;
        if (!shown.sinceStart.isValid())
            shown.sinceStart.start();
        const qint64 ms = shown.sinceStart.elapsed();
        const QString head =
            u"[%1/%2] %3"_s.arg(index + 1)
                .arg(plan.steps.size())
                .arg(step.subject.isEmpty() ? step.text : step.subject + u": "_s + step.text);
        if (step.state != JobStep::State::Running) {
            note(u"%1: %2 after %3 s"_s.arg(head,
                                            step.state == JobStep::State::Done ? u"done"_s : u"FAILED"_s,
                                            QString::number(static_cast<double>(ms) / 1000, 'f', 1)));
        } else if (!step.detail.isEmpty() && ms - shown.lastLineMs >= detailIntervalMs) {
            shown.lastLineMs = ms;
            note(head + u": "_s + step.detail);
        }
    }

    bool m_hasPlan = false;
    QStringList m_notes;
    QMap<qsizetype, Shown> m_steps;
};

void followJob(JobRun& run, void (JobRun::*begin)())
{
    const cli::Interrupt interrupt;
    QEventLoop loop;
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &run, &JobRun::interrupt);
    QObject::connect(&run, &JobRun::changed, &loop, [&] {
        if (!run.isBusy())
            loop.quit();
    });
    (run.*begin)();
    loop.exec();
}

QJsonObject jobJson(const JobRun& run, const QString& folder, const QString& message)
{
    static const QStringList stepStates{u"waiting"_s, u"running"_s, u"done"_s, u"failed"_s};
    static const QMap<JobRun::State, QString> outcomes{{JobRun::State::Planned, u"planned"_s},
                                                       {JobRun::State::Done, u"done"_s},
                                                       {JobRun::State::Failed, u"failed"_s},
                                                       {JobRun::State::Interrupted, u"interrupted"_s}};
    QJsonArray steps;
    for (const JobStep& step : run.plan().steps)
        steps.append(QJsonObject{{u"subject"_s, step.subject},
                                 {u"text"_s, step.text},
                                 {u"state"_s, stepStates.at(static_cast<int>(step.state))}});
    return {{u"job"_s, wordOf(run.request().kind)},
            {u"title"_s, run.plan().title},
            {u"dir"_s, QDir(folder).absolutePath()},
            {u"outcome"_s, outcomes.value(run.state())},
            {u"steps"_s, steps},
            {u"notes"_s, QJsonArray::fromStringList(run.plan().notes)},
            {u"message"_s, message}};
}

QString successText(const JobRun& run, const QString& folder)
{
    if (run.plan().steps.isEmpty())
        return u"There is nothing to do."_s;
    if (run.state() == JobRun::State::Planned)
        return u"The checks have passed. Nothing was changed."_s;
    const JobKind kind = run.request().kind;
    if (kind == JobKind::Upgrade)
        return u"Done. To go back: ringctl cluster upgrade --back %1\n"
               "To end the upgrade: ringctl cluster finalize %1"_s.arg(dirArgument(folder));
    if (kind != JobKind::Create && kind != JobKind::Adopt)
        return u"Done."_s;
    const QString commands =
        u"Done. Try these commands:\n  ringctl cluster status %1\n  ringctl put greeting hello %1"_s.arg(
            dirArgument(folder));
    return kind == JobKind::Adopt
               ? commands
               : commands + u"\n  ringctl cluster save-authority FOLDER "_s + dirArgument(folder);
}

QString failureText(const JobRun& run, const QString& folder)
{
    const QString& problem = run.problem().message;
    if (run.problem().code == ErrorCode::Absent && !ClusterRecord::isIn(folder) &&
        run.request().kind != JobKind::Adopt)
        return problem + hintOfClustersOnServers();
    if (run.plan().steps.isEmpty())
        return problem.contains("Nothing was changed"_L1) ? problem : problem + u"\nNothing was changed."_s;
    if (const Result<ClusterRecord> record = ClusterRecord::read(folder); record && record->unfinished)
        return u"%1\nTo go on from here: ringctl cluster continue %2"_s.arg(problem, dirArgument(folder));
    return run.state() == JobRun::State::Interrupted ? problem + u" The same command continues it."_s
                                                     : problem;
}

ExitCode runJobIn(const Invocation& in, const QString& folder, const JobRequest& request,
                  const JobReporter& reporter = {})
{
    const QString stored = ClusterRecord::read(folder).value_or(ClusterRecord()).sshConfig;
    JobRun run(folder, request, terminalShell(request.sshConfig.isEmpty() ? stored : request.sshConfig));
    JobPrinter printer;
    if (!in.json)
        QObject::connect(&run, &JobRun::changed, &run, [&] { printer.show(run.plan()); });
    const bool asks = needsConfirmation(request.kind) && !in.isSet(u"yes"_s);
    const bool isDry = in.isSet(u"dry-run"_s);
    followJob(run, asks || isDry ? &JobRun::makePlan : &JobRun::start);
    if (run.state() == JobRun::State::Planned && !isDry && !run.plan().steps.isEmpty()) {
        if (const auto declined = confirm(in))
            return *declined;
        followJob(run, &JobRun::start);
    }
    const bool isWell = run.state() == JobRun::State::Done || run.state() == JobRun::State::Planned;
    const QString message = isWell ? successText(run, folder) : failureText(run, folder);
    const JobReport report = isWell && !isDry && reporter ? reporter(folder) : JobReport();
    if (in.json) {
        QJsonObject object = jobJson(run, folder, message);
        for (const QString& name : report.json.keys())
            object.insert(name, report.json.value(name));
        printJson(object);
    } else {
        printer.showNotes(run.plan());
        if (!report.text.isEmpty())
            print(report.text);
        isWell ? print(message) : note(u"ringctl: "_s + message);
    }
    return isWell                                    ? ExitCode::Ok
           : run.problem().code == ErrorCode::Absent ? ExitCode::Absent
                                                     : exitCodeFor(run.problem());
}

} // namespace

ExitCode runJob(const Invocation& in, const Result<JobRequest>& request, const JobReporter& reporter)
{
    const Result<QString> folder = folderFrom(in);
    if (!folder || !request)
        return fail(folder ? request.error() : folder.error(), in.json);
    return runJobIn(in, *folder, *request, reporter);
}

ExitCode runJobOnNewServers(const Invocation& in, JobKind kind)
{
    if (!in.isSet(u"on"_s) || (kind == JobKind::Add && !in.arguments.isEmpty()))
        return fail(
            ExitCode::Usage, u"usage"_s,
            u"This cluster runs on servers. Name the new one with --on SERVER; its node gets the next name."_s,
            in.json);
    for (const QString& option : {u"no-wait"_s, u"with"_s, u"at"_s, u"tokens"_s, u"zone"_s, u"capacity"_s}) {
        if (in.isSet(option))
            return fail(ExitCode::Usage, u"usage"_s, u"--%1 cannot be combined with --on."_s.arg(option),
                        in.json);
    }
    return runJob(in, requestFrom(in, kind).transform([&](JobRequest request) {
        request.nodes = typedList(in.arguments.value(0));
        return request;
    }));
}

ExitCode createOnServers(const Invocation& in, Result<JobRequest> request)
{
    if (!request)
        return fail(request.error(), in.json);
    const bool hasFolder = in.isSet(u"dir"_s);
    if (request->cluster.isEmpty() && request->kind == JobKind::Create && !request->rebuilds)
        request->cluster = hasFolder ? ClusterRecord::read(in.folder)
                                           .transform([](const ClusterRecord& record) { return record.name; })
                                           .value_or(u"ringmaster"_s)
                                     : u"ringmaster"_s;
    if (hasFolder)
        return runJob(in, request);
    if (!isFolderName(request->cluster))
        return fail(
            ExitCode::Usage, u"usage"_s,
            u"Give the cluster's name with --name: 1 to 64 letters, digits, dots, underscores and hyphens."_s,
            in.json);
    return runJobIn(in, defaultRecordFolder(request->cluster), *request);
}

QString dirArgument(const QString& folder)
{
    const QString name = QDir(folder).dirName();
    return u"--dir "_s + shellQuoted(QDir(folder) == QDir(defaultRecordFolder(name)) ? name : folder);
}

ExitCode failJob(const Error& error, bool json)
{
    return error.code == ErrorCode::Absent ? fail(ExitCode::Absent, u"absent"_s, error.message, json)
                                           : fail(error, json);
}

} // namespace ringmaster::ctl
