// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/ask_job.h"

#include "nodecore/admin/health/remedies.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "ui/flows/servers/job_dialog.h"
#include "ui/flows/servers/ssh_banner_dialog.h"
#include "ui/flows/servers/ssh_question_dialog.h"
#include "ui/session/backup_folders.h"
#include "ui/session/health/health_watch.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/servers/server_facts.h"
#include "ui/session/session.h"
#include "ui/session/words.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QFileInfo>

namespace ringmaster {
namespace {

QString rebootRemedies(const ServerFacts& facts)
{
    QStringList remedies;
    for (const ServerStatus& server : facts.servers) {
        for (const ProcessStatus& node : server.nodes) {
            if (!node.returnsAfterReboot && !node.rebootRemedy.isEmpty())
                remedies.append(node.rebootRemedy.contains(server.server)
                                    ? node.rebootRemedy
                                    : server.server + QStringLiteral(": ") + node.rebootRemedy);
        }
    }
    remedies.removeDuplicates();
    return remedies.join(u'\n');
}

void fillFromServers(JobSetup& setup, const ServerFacts& facts)
{
    JobRequest& request = setup.request;
    if (request.kind == JobKind::Destroy || request.rebuilds)
        request.cluster = facts.record.name;
    if (request.rebuilds && request.backupFolder.isEmpty()) {
        const QString fetched = backupFolderOf(setup.folder, facts.record.name);
        request.backupFolder = QFileInfo::exists(fetched) ? fetched : QString();
    }
    if (request.kind == JobKind::Schedule)
        request.backup = facts.record.backup ? ScheduleChange::to(*facts.record.backup) : ScheduleChange();
    if (request.kind == JobKind::Start)
        setup.warning = rebootRemedies(facts);
    // New nodes take the ports of the first server, for which the firewalls are open.
    const QList<NodeRecord> nodes = facts.record.activeNodes();
    if ((request.kind == JobKind::Add || request.kind == JobKind::Replace) && !nodes.isEmpty())
        request.httpPort = nodes.first().httpPort - nodes.first().place;
}

void fillFromFolder(JobSetup& setup)
{
    const std::optional<ClusterFile> file = ClusterFile::read(setup.folder).value_or(std::nullopt);
    if (!file)
        return; // the job's plan says why
    if (setup.request.kind == JobKind::Destroy)
        setup.request.cluster = file->cluster;
}

void warnOfLoss(JobSetup& setup, const QList<Finding>& findings)
{
    for (const Finding& finding : findings) {
        const std::optional<JobRequest> job = jobFor(finding.remedy);
        if (!finding.remedy.losesData || !job || job->kind != setup.request.kind ||
            job->nodes != setup.request.nodes || job->rebuilds != setup.request.rebuilds)
            continue;
        setup.losesData = true;
        setup.warning = JobDialog::tr("This job gives up data. %1. %2")
                            .arg(visibleText(finding.title), visibleText(finding.remedy.advice));
    }
}

void askForWayBack(Session& session, const Theme& theme, QWidget* window)
{
    auto* waiting = new QObject(window);
    const auto askWhenPaused = [=, &session, &theme] {
        if (session.jobs().isBusy())
            return;
        session.jobs().disconnect(waiting);
        waiting->deleteLater();
        std::ignore = askJob({.kind = JobKind::GoBack}, session, theme, window);
    };
    QObject::connect(&session.jobs(), &JobKeeper::changed, waiting, askWhenPaused);
    session.jobs().pause();
    askWhenPaused();
}

} // namespace

Result<void> askJob(JobRequest request, Session& session, const Theme& theme, QWidget* window)
{
    JobKeeper& jobs = session.jobs();
    if (jobs.isBusy() && (request.kind != JobKind::GoBack || jobs.kind() != JobKind::Upgrade))
        return failure(
            ErrorCode::Conflict,
            JobDialog::tr("Another job is under way. Wait for its end, or pause it on the page Servers."));
    if (jobs.isBusy()) {
        const Danger pause{JobDialog::tr("Pause the upgrade?"),
                           JobDialog::tr("The way back is planned when the upgrade has paused. Until you go "
                                         "back or continue, the nodes run different builds."),
                           JobDialog::tr("Pause and plan")};
        DangerPrompt::ask(pause, {}, window,
                          [&session, &theme, window] { askForWayBack(session, theme, window); });
        return {};
    }
    ClusterSource& source = session.source();
    JobSetup setup{.request = std::move(request),
                   .folder = source.place(),
                   .shell =
                       [&source](const JobRequest& typed) {
                           return typed.sshConfig.isEmpty() ? source.shell()
                                                            : makeSshShell({.configFile = typed.sshConfig,
                                                                            .ask = askInDialogs(),
                                                                            .tell = tellInDialog()});
                       },
                   .keeper = &jobs};
    setup.settings = source.settings();
    if (const ServerFacts* facts = source.serverFacts())
        fillFromServers(setup, *facts);
    else
        fillFromFolder(setup);
    warnOfLoss(setup, session.health().health().findings);
    const JobKind kind = setup.request.kind;
    if (kind == JobKind::Destroy)
        setup.nameToType = setup.request.cluster;
    else if (session.mark().production && kind != JobKind::Start && kind != JobKind::BackUp)
        setup.nameToType = session.mark().name;
    (new JobDialog(std::move(setup), theme, window))->open();
    return {};
}

} // namespace ringmaster
