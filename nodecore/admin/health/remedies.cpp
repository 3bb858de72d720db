// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/health/remedies.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct RemedyWay {
    RemedyAction action;
    std::optional<JobKind> job;
    const char* command; // TARGETS stands for the remedy's targets
    const char* label;
};

constexpr auto remedyWays = std::to_array<RemedyWay>({
    {RemedyAction::Adopt, JobKind::Adopt, "cluster adopt --on SERVER", "Take over"},
    {RemedyAction::Rebuild, JobKind::Create, "cluster start --on SPARE --from-backup BACKUPS",
     "Rebuild from a backup"},
    {RemedyAction::Start, JobKind::Start, "cluster start", "Bring up to date"},
    {RemedyAction::StartNodes, std::nullopt, "cluster start TARGETS", "Start"},
    {RemedyAction::ResumeNodes, std::nullopt, "cluster resume TARGETS", "Resume"},
    {RemedyAction::Mend, JobKind::Mend, "cluster mend TARGETS", "Mend"},
    {RemedyAction::Rejoin, JobKind::Rejoin, "cluster start TARGETS --rejoin", "Refill"},
    {RemedyAction::Replace, JobKind::Replace, "cluster replace TARGETS --on SPARE", "Replace"},
    {RemedyAction::Reinstall, JobKind::Replace, "cluster replace TARGETS --on TARGETS", "Reinstall"},
    {RemedyAction::Retire, JobKind::Retire, "cluster retire TARGETS", "Retire"},
    {RemedyAction::AddServer, JobKind::Add, "cluster join --on SPARE", "Add a server"},
    {RemedyAction::Renew, JobKind::Renew, "cluster renew", "Renew"},
    {RemedyAction::NewAuthority, JobKind::NewAuthority, "cluster renew --new-authority", "New authority"},
    {RemedyAction::Continue, JobKind::Continue, "cluster continue", "Continue"},
    {RemedyAction::AcceptLoss, std::nullopt, "cluster accept-loss", "Accept the loss"},
    {RemedyAction::BackUp, JobKind::BackUp, "cluster schedule --now", "Back up now"},
    {RemedyAction::Schedule, JobKind::Schedule, "cluster schedule --when 03:00", "Schedule backups"},
    {RemedyAction::RaiseReplicas, std::nullopt, "cluster set --replicas 3", "Keep three copies"},
    {RemedyAction::Finalize, std::nullopt, "cluster finalize", "Finalize"},
    {RemedyAction::SetAlerts, std::nullopt, "alerts set --webhook-file FILE", "Set alerts"},
    {RemedyAction::SaveAuthority, std::nullopt, "cluster save-authority FOLDER", "Save the authority"},
});

std::optional<RemedyWay> wayOf(const Remedy& remedy)
{
    const auto* found = std::ranges::find(remedyWays, remedy.action.value(),
                                          [](const RemedyWay& way) { return std::optional(way.action); });
    return found == remedyWays.end() ? std::nullopt : std::optional(*found);
}

} // namespace

std::optional<JobRequest> jobFor(const Remedy& remedy)
{
    const std::optional<RemedyWay> way = wayOf(remedy);
    if (!way || !way->job)
        return std::nullopt;
    JobRequest request{.kind = *way->job};
    request.rebuilds = remedy.action == RemedyAction::Rebuild;
    if (!request.rebuilds)
        request.nodes = remedy.targets;
    if (remedy.action == RemedyAction::Reinstall)
        request.servers = remedy.targets;
    if (remedy.action == RemedyAction::Schedule)
        request.backup.emplace();
    return request;
}

int sparesFor(const Remedy& remedy)
{
    if (remedy.action == RemedyAction::Replace || remedy.action == RemedyAction::Rebuild)
        return static_cast<int>(remedy.targets.size());
    return remedy.action == RemedyAction::AddServer ? 1 : 0;
}

QStringList commandFor(const Remedy& remedy)
{
    const std::optional<RemedyWay> way = wayOf(remedy);
    if (!way)
        return {};
    if (remedy.action == RemedyAction::StartNodes && remedy.targets.size() > 1)
        return {u"cluster"_s, u"start"_s, u"--detach"_s};
    return QString::fromLatin1(way->command)
        .split(u' ')
        .replaceInStrings(u"TARGETS"_s, remedy.targets.join(u','));
}

QString labelFor(const Remedy& remedy)
{
    const std::optional<RemedyWay> way = wayOf(remedy);
    if (!way)
        return {};
    const QString label = QString::fromLatin1(way->label);
    if (!QLatin1StringView(way->command).contains("TARGETS"_L1))
        return label;
    const qsizetype count = remedy.targets.size();
    return label + u' ' +
           (count == 1   ? remedy.targets.first()
            : count == 2 ? u"both"_s
                         : u"all %1"_s.arg(count));
}

} // namespace ringmaster
