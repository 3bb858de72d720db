// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/health/remedy_acts.h"

#include "nodecore/admin/health/remedies.h"
#include "nodecore/protocol/route.h"
#include "ui/session/access/permissions.h"
#include "ui/session/health/health_watch.h"
#include "ui/session/servers/job_keeper.h"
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

void runRemedy(const Remedy& remedy, const PageContext& context, QWidget* parent)
{
    if (remedy.action == RemedyAction::AcceptLoss)
        return acceptLossOnMembers(context, parent);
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
    return remedy.action == RemedyAction::AcceptLoss ? whyNot(session.source(), UserRole::Admin) : QString();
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

} // namespace ringmaster
