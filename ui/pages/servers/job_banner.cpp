// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/job_banner.h"

#include "ui/session/words.h"

namespace ringmaster {
namespace {

QList<BannerAct> actsOnUnfinished(const JobRequest& job)
{
    if (job.kind == JobKind::Upgrade)
        return {BannerAct::Continue, BannerAct::GoBack, BannerAct::GiveUp};
    return {BannerAct::Continue, BannerAct::GiveUp};
}

QList<BannerAct> actsAfterUpgrade(const BannerSources& from)
{
    if (from.isOnServers)
        return {BannerAct::Finalize, BannerAct::GoBack};
    return {BannerAct::Finalize};
}

JobBanner bannerOfOwn(const JobProgress& own, const BannerSources& from)
{
    const bool isRecorded = from.unfinished && (own.request.kind == from.unfinished->kind ||
                                                own.request.kind == JobKind::Continue);
    const JobRequest& job = isRecorded ? *from.unfinished : own.request;
    JobBanner banner{.title = visibleText(isRecorded ? titleOf(job) : own.plan.title),
                     .stages = stagesOf(own.plan)};
    if (own.state == JobRun::State::Done) {
        banner.hint = JobBanner::tr("✓ Done");
        banner.text = own.plan.notes.join(u'\n');
        banner.acts = (from.awaitsFinalize ? actsAfterUpgrade(from) : QList<BannerAct>())
                      << BannerAct::Dismiss;
    } else if (own.state == JobRun::State::Failed || own.state == JobRun::State::Interrupted) {
        banner.isProblem = own.state == JobRun::State::Failed;
        banner.hint = banner.isProblem ? JobBanner::tr("It has failed.") : JobBanner::tr("Paused.");
        banner.text = banner.isProblem ? own.problem : QString();
        banner.acts =
            isRecorded ? actsOnUnfinished(job)
                       : QList{banner.isProblem ? BannerAct::Retry : BannerAct::Continue, BannerAct::Dismiss};
    } else {
        banner.hint = from.isOnServers && isKeptInRecord(job.kind)
                          ? JobBanner::tr("You can close this window and continue later.")
                          : QString();
        banner.text = runningWords(own.plan);
        if (banner.text.isEmpty())
            banner.text = JobBanner::tr("Checking…");
        banner.acts = {BannerAct::Pause};
        if (job.kind == JobKind::Upgrade)
            banner.acts.append(BannerAct::GoBack);
    }
    return banner;
}

} // namespace

JobBanner bannerOf(const BannerSources& from)
{
    const bool isOwnDone = from.own && from.own->state == JobRun::State::Done;
    if (from.own && !(isOwnDone && from.areAllDown))
        return bannerOfOwn(*from.own, from);
    if (from.unfinished)
        return {.title = visibleText(titleOf(*from.unfinished)),
                .hint =
                    JobBanner::tr("This job is not finished. It was paused, has failed, or runs elsewhere."),
                .acts = actsOnUnfinished(*from.unfinished)};
    if (from.areAllDown)
        return {.title = JobBanner::tr("No node runs"),
                .hint = JobBanner::tr("Their data is kept."),
                .acts = {BannerAct::StartAll}};
    if (!from.whySilent.isEmpty())
        return {.title = JobBanner::tr("No node answers"),
                .hint = JobBanner::tr("The window keeps trying."),
                .text = from.whySilent,
                .isProblem = true};
    if (from.awaitsFinalize)
        return {.title = JobBanner::tr("The upgrade is not final"),
                .hint = JobBanner::tr("Until you finalize it, the nodes can go back."),
                .acts = actsAfterUpgrade(from)};
    return {};
}

QString bannerActWords(BannerAct act)
{
    switch (act) {
    case BannerAct::Pause:
        return JobBanner::tr("Pause");
    case BannerAct::Continue:
        return JobBanner::tr("Continue");
    case BannerAct::Retry:
        return JobBanner::tr("Try again");
    case BannerAct::GoBack:
        return JobBanner::tr("Go back…");
    case BannerAct::GiveUp:
        return JobBanner::tr("Give up…");
    case BannerAct::Finalize:
        return JobBanner::tr("Finalize…");
    case BannerAct::StartAll:
        return JobBanner::tr("Start all");
    case BannerAct::Dismiss:
        break;
    }
    return JobBanner::tr("Close");
}

} // namespace ringmaster
