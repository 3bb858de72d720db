// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/health/remedy_acts.h"

#include "nodecore/admin/health/remedies.h"
#include "nodecore/admin/rolling/finalize.h"
#include "nodecore/protocol/route.h"
#include "ui/flows/alerts/alerts_dialog.h"
#include "ui/flows/servers/authority_dialog.h"
#include "ui/session/access/permissions.h"
#include "ui/session/health/health_watch.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/servers/server_facts.h"
#include "ui/session/words.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QCoreApplication>

namespace ringmaster {

namespace {

QString remedyText(const char* text)
{
    return QCoreApplication::translate("Remedies", text);
}

std::optional<NodeAct> nodeCommandFor(const Remedy& remedy)
{
    if (remedy.action == RemedyAction::StartNodes)
        return NodeAct::Start;
    if (remedy.action == RemedyAction::ResumeNodes)
        return NodeAct::Resume;
    return std::nullopt;
}

// A job's own dialog tells of the loss.
bool needsConsent(const Remedy& remedy)
{
    return (remedy.losesData && !jobFor(remedy)) || remedy.action == RemedyAction::AcceptLoss;
}

// Each member that has lost writes must be told. The others have nothing to accept, and agree.
void acceptLossOnMembers(const PageContext& context, QWidget* parent)
{
    const auto accept = [](NodeClient& member, QObject* call, ClientCallback<QJsonObject> done) {
        member.post(route::acceptLoss, {}, call, std::move(done));
    };
    const auto report = [context](const MemberAnswers<QJsonObject>& answers) {
        context.session.health().checkSoon();
        QString why = answers.isEmpty() ? remedyText("No node answers.") : QString();
        for (const auto& [member, answer] : answers) {
            if (!answer)
                why = remedyText("%1: %2").arg(member, answer.error().message);
        }
        context.say(why.isEmpty()
                        ? remedyText("The loss is accepted. What is lost reads as absent from now on.")
                        : remedyText("The loss is not accepted everywhere. %1").arg(why));
    };
    ClusterSource& source = context.session.source();
    source.askReachable<QJsonObject>(source.snapshot().members, parent, accept, report);
}

void askForAlerts(const PageContext& context, QWidget* parent)
{
    auto* dialog = new AlertsDialog(context.session.source(), {}, parent); // none are set
    context.theme.applyTo(dialog);
    QObject::connect(dialog, &AlertsDialog::changed, parent,
                     [context] { context.session.health().checkSoon(); });
    dialog->open();
}

void askToSaveAuthority(const PageContext& context, QWidget* parent)
{
    const ClusterSource& source = context.session.source();
    auto* dialog = new AuthorityDialog(source.place(), source.serverFacts()->record.name, parent);
    QObject::connect(dialog, &AuthorityDialog::saved, parent,
                     [context] { context.session.health().checkSoon(); });
    dialog->open();
}

void confirmFinalization(const PageContext& context, QWidget* parent)
{
    const Danger danger{.question = remedyText("Finalize the upgrade?"),
                        .consequence = remedyText(
                            "The cluster then refuses nodes of the earlier release, so you cannot go back."),
                        .act = remedyText("Finalize")};
    DangerPrompt::ask(danger, context.session.mark(), parent, [context, parent] {
        askToFinalize(
            context.session.source().client(), parent, [context](const ClientResult<QJsonObject>& answer) {
                context.say(answer ? remedyText("The upgrade is finalized.") : answer.error().message);
                context.session.health().checkSoon();
            });
    });
}

using OwnDialog = void (*)(const PageContext& context, QWidget* parent);

// For the remedies that are neither a job nor an act on nodes; otherwise null.
OwnDialog ownDialogFor(const Remedy& remedy)
{
    if (remedy.action == RemedyAction::SetAlerts)
        return askForAlerts;
    if (remedy.action == RemedyAction::SaveAuthority)
        return askToSaveAuthority;
    return remedy.action == RemedyAction::Finalize ? confirmFinalization : nullptr;
}

void runRemedy(const Remedy& remedy, const PageContext& context, QWidget* parent)
{
    if (remedy.action == RemedyAction::AcceptLoss)
        return acceptLossOnMembers(context, parent);
    if (const OwnDialog open = ownDialogFor(remedy))
        return open(context, parent);
    if (const std::optional<NodeAct> command = nodeCommandFor(remedy)) {
        for (const QString& node : remedy.targets)
            context.commandNode(*command, node);
    } else if (const std::optional<JobRequest> job = jobFor(remedy)) {
        context.askJob(*job);
    }
}

} // namespace

QString buttonFor(const Remedy& remedy, const ClusterSource& source)
{
    if (ownDialogFor(remedy) != nullptr)
        return remedyText("%1…").arg(labelFor(remedy));
    const bool opensDialog = jobFor(remedy) || remedy.action == RemedyAction::AcceptLoss;
    if (!source.managesProcesses() || (!opensDialog && !nodeCommandFor(remedy)))
        return {};
    const QString label = visibleText(labelFor(remedy));
    return opensDialog || remedy.losesData ? remedyText("%1…").arg(label) : label;
}

QString whyNotFollow(const Remedy& remedy, Session& session)
{
    if (session.jobs().isBusy())
        return remedyText("A job is running. The page Servers shows it.");
    const bool needsAdmin = remedy.action == RemedyAction::AcceptLoss || ownDialogFor(remedy) != nullptr;
    return needsAdmin ? whyNot(session.source(), UserRole::Admin) : QString();
}

void followRemedy(const Finding& finding, const PageContext& context, QWidget* parent)
{
    const Remedy& remedy = finding.remedy;
    if (!needsConsent(remedy))
        return runRemedy(remedy, context, parent);
    const QString label = visibleText(labelFor(remedy));
    const Danger danger{.question = remedyText("%1, and give up data?").arg(label),
                        .consequence = remedyText("%1. %2\n\n%3")
                                           .arg(visibleText(finding.title), visibleText(finding.effect),
                                                visibleText(remedy.advice)),
                        .act = label};
    DangerPrompt::ask(danger, context.session.mark(), parent,
                      [remedy, context, parent] { runRemedy(remedy, context, parent); });
}

void changeDismissals(QStringList codes, Dismissal wanted, const PageContext& context, QWidget* parent)
{
    if (codes.isEmpty())
        return context.session.health().checkSoon();
    const QString code = codes.takeFirst();
    setDismissal(context.session.source().client(), code, wanted, parent,
                 [codes, wanted, context, parent](const ClientResult<QJsonObject>& answer) {
                     if (answer)
                         changeDismissals(codes, wanted, context, parent);
                     else
                         context.say(answer.error().message);
                 });
}

} // namespace ringmaster
