// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/ring/ring_change.h"

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/change_report.h"

#include <QElapsedTimer>

#include <cstdio>
#include <iostream>
#include <string>
#include <unistd.h>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

std::optional<ExitCode> confirm(const Invocation& in)
{
    if (in.isSet(u"yes"_s))
        return std::nullopt;
    const bool isAskable = !in.json && ::isatty(STDIN_FILENO) == 1 && in.isOnTerminal;
    if (!isAskable)
        return fail(ExitCode::Usage, u"usage"_s,
                    u"Nothing was changed: without a terminal to confirm on, this command needs --yes."_s,
                    in.json);
    printRaw("\nContinue? [y/N] ");
    std::fflush(stdout);
    std::string line;
    std::getline(std::cin, line);
    const QString answer = QString::fromStdString(line).trimmed().toLower();
    if (answer == "y"_L1 || answer == "yes"_L1)
        return std::nullopt;
    print(u"Nothing was changed."_s);
    return ExitCode::Failed;
}

ClientResult<ClientPlan> planOf(const Invocation& in, const QJsonArray& wishes)
{
    NodeClient client(in.nodes);
    return await<ClientPlan>([&](QObject* context, auto done) { client.plan(wishes, context, done); });
}

ClientResult<MemberSnapshot> memberNamed(const Invocation& in, const QString& name)
{
    const auto members = membersOf(in);
    if (!members)
        return std::unexpected(members.error());
    if (const MemberSnapshot* member = findMember(*members, name))
        return *member;
    return noSuchMember(name);
}

std::unexpected<ClientError> noSuchMember(const QString& name)
{
    ClientError error;
    error.status = 404;
    error.word = ErrorWord::Absent;
    error.message = u"There is no member %1. \"ringctl status\" lists them."_s.arg(name);
    return std::unexpected(error);
}

namespace {

ExitCode reportEnd(const Invocation& in, ChangeEnd end, const QString& node, QJsonObject report)
{
    const auto say = [&](ExitCode code, const QString& word, const QString& sentence) {
        report.insert(u"outcome"_s, word);
        if (in.json)
            printJson(report);
        else if (code == ExitCode::Ok)
            print(sentence);
        else
            note(u"ringctl: "_s + sentence);
        return code;
    };
    switch (end) {
    case ChangeEnd::Done:
        return say(ExitCode::Ok, u"done"_s,
                   u"Done after %1 s."_s.arg(report.value("seconds"_L1).toDouble(), 0, 'f', 1));
    case ChangeEnd::Cancelled:
        return say(ExitCode::Failed, u"undone"_s,
                   u"The change was cancelled: %1 is in its previous state."_s.arg(node));
    case ChangeEnd::Interrupted:
        return say(
            ExitCode::Failed, u"goes_on"_s,
            u"The change continues in the background. Follow it with \"ringctl cluster progress\", or cancel "
            "it with \"ringctl cluster cancel %1\"."_s.arg(node));
    case ChangeEnd::NotReported:
        break;
    }
    return say(
        ExitCode::Failed, u"unseen"_s,
        u"%1 accepted the change, but no node reports it. Check \"ringctl cluster progress\" and the log of "
        "%1."_s.arg(node));
}

} // namespace

ExitCode carryOut(const Invocation& in, const ChangeRequest& change,
                  const std::function<Result<void>()>& prepare)
{
    using enum ChangeWish::Kind;
    const auto plan = planOf(in, {wishOf(change)});
    if (!plan)
        return fail(plan.error(), in.json);
    if (!in.json)
        print(planText(*plan));
    if (in.isSet(u"dry-run"_s)) {
        if (in.json)
            printJson({{u"node"_s, change.node}, {u"outcome"_s, u"planned"_s}, {u"plan"_s, planJson(*plan)}});
        return ExitCode::Ok;
    }
    const bool isAccepted = in.isSet(u"force"_s) || in.isSet(u"accept"_s);
    const bool needsMajority = change.kind == Remove;
    const bool takesForce = change.kind == Leave || change.kind == Remove || change.kind == Settings;
    if (takesForce && !plan->consequence.isEmpty() && !isAccepted)
        return fail(ExitCode::Conflict, u"conflict"_s,
                    u"Refused: %1. Nothing was changed. Add a node first, or accept this with %2."_s.arg(
                        plan->consequence, needsMajority ? u"--accept"_s : u"--force"_s),
                    in.json);
    if (const auto declined = confirm(in))
        return *declined;
    if (prepare) {
        if (const auto ready = prepare(); !ready)
            return fail(ready.error(), in.json);
    }
    QElapsedTimer clock;
    clock.start();
    const auto end = runChange(in, change, *plan);
    if (!end)
        return fail(end.error(), in.json);
    QJsonObject report{{u"node"_s, change.node},
                       {u"act"_s, textOf(change.kind == Replace ? Join : change.kind)},
                       {u"plan"_s, planJson(*plan)}};
    if (in.isSet(u"no-wait"_s)) {
        report.insert(u"outcome"_s, u"begun"_s);
        if (in.json)
            printJson(report);
        else
            print(u"The change has started. Follow it with \"%1\"."_s.arg(
                in.nextCommand(u"cluster progress"_s)));
        return ExitCode::Ok;
    }
    report.insert(u"seconds"_s, static_cast<double>(clock.elapsed()) / 1000);
    return reportEnd(in, *end, change.node, report);
}

QCommandLineOption forceOption(const QString& what)
{
    return {u"force"_s, what};
}

QList<QCommandLineOption> changeOptions()
{
    return {yesOption(), {u"no-wait"_s, u"Return as soon as the change has started."_s}};
}

} // namespace ringmaster::ctl
