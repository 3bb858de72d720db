// SPDX-License-Identifier: GPL-3.0-or-later
// fault: injects faults into a node's links, disk or clock.
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/client/faults/fault_text.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// Returns the HTTP address of a member. Fails with "absent" if there is none; the message lists the members.
ClientResult<QUrl> urlOfMember(const Invocation& in, const QString& name)
{
    const auto members = membersOf(in);
    if (!members)
        return std::unexpected(members.error());
    QStringList names;
    for (const MemberSnapshot& member : *members) {
        if (member.name == name)
            return member.url();
        names.append(member.name);
    }
    ClientError error;
    error.status = 404;
    error.word = ErrorWord::Absent;
    error.message = u"There is no node \"%1\". The nodes are %2."_s.arg(name, names.join(u", "_s));
    return std::unexpected(error);
}

QString faultsOrNone(const QJsonObject& faults)
{
    const QString text = faultsText(faults);
    return text.isEmpty() ? u"none"_s : text;
}

// said: printed instead of the faults that are now active.
ExitCode inject(const Invocation& in, const QJsonObject& body, const QString& said = {})
{
    const auto url = urlOfMember(in, in.arguments.at(0));
    if (!url)
        return fail(url.error(), in.json);
    NodeClient client({*url});
    const auto answer = await<QJsonObject>(
        [&](QObject* context, auto done) { client.post(route::faults, body, context, done); });
    if (!answer)
        return fail(answer.error(), in.json);
    if (in.json)
        printJson(*answer);
    else
        print(u"%1: %2"_s.arg(in.arguments.at(0), said.isEmpty() ? faultsOrNone(*answer) : said));
    return ExitCode::Ok;
}

ExitCode injectLinkFault(const Invocation& in, const QString& name, const QJsonValue& value)
{
    const QJsonObject link{{field::peer, in.arguments.at(1)}, {name, value}};
    return inject(in, {{field::links, QJsonArray{link}}});
}

// The last argument as a number; the node checks its range.
Result<double> numberFrom(const Invocation& in)
{
    bool isNumber = false;
    const double number = in.arguments.last().toDouble(&isNumber);
    if (isNumber)
        return number;
    return failure(ErrorCode::Malformed, u"\"%1\" is not a number."_s.arg(in.arguments.last()));
}

ExitCode cut(const Invocation& in)
{
    return injectLinkFault(in, field::cut, in.value(u"direction"_s));
}

ExitCode heal(const Invocation& in)
{
    const QJsonObject link{
        {field::peer, in.arguments.at(1)}, {field::cut, u"none"_s}, {field::delayMs, 0}, {field::loss, 0}};
    return inject(in, {{field::links, QJsonArray{link}}});
}

ExitCode delay(const Invocation& in)
{
    const auto ms = numberFrom(in);
    return ms ? injectLinkFault(in, field::delayMs, *ms) : fail(ms.error(), in.json);
}

ExitCode loss(const Invocation& in)
{
    const auto part = numberFrom(in);
    return part ? injectLinkFault(in, field::loss, *part) : fail(part.error(), in.json);
}

ExitCode pause(const Invocation& in)
{
    const auto ms = numberFrom(in);
    if (!ms)
        return fail(ms.error(), in.json);
    return inject(in, {{field::pauseMs, *ms}}, u"paused for %1 ms"_s.arg(*ms));
}

ExitCode clock(const Invocation& in)
{
    const auto ms = numberFrom(in);
    return ms ? inject(in, {{field::clockJumpMs, *ms}}) : fail(ms.error(), in.json);
}

ExitCode disk(const Invocation& in)
{
    const QString state = in.arguments.at(1);
    if (state != "slow"_L1 && state != "full"_L1 && state != "ok"_L1)
        return fail(ExitCode::Usage, u"usage"_s,
                    u"The state of a disk must be slow, full or ok, not \"%1\"."_s.arg(state), in.json);
    const auto slow = in.intValue(u"ms"_s, 1, 60'000);
    if (!slow)
        return fail(slow.error(), in.json);
    const QJsonObject faults{{field::full, state == "full"_L1},
                             {field::slowMs, state == "slow"_L1 ? *slow : 0}};
    return inject(in, {{field::disk, faults}});
}

// Calls every member and prints the faults of each.
ExitCode callAll(const Invocation& in,
                 const std::function<void(NodeClient&, QObject*, ClientCallback<QJsonObject>)>& ask)
{
    if (const auto refused = refuseRoleBelow(in, UserRole::Admin))
        return *refused;
    const auto members = membersToAsk(in);
    if (!members)
        return fail(members.error(), in.json);
    QList<QStringList> rows;
    QJsonObject byName;
    bool failed = false;
    for (const MemberSnapshot& member : *members) {
        NodeClient client({member.url()});
        const auto answer =
            await<QJsonObject>([&](QObject* context, auto done) { ask(client, context, done); });
        failed = failed || !answer;
        rows.append({member.name, answer ? faultsOrNone(*answer) : answer.error().message});
        byName.insert(member.name, answer ? *answer
                                          : QJsonObject{{u"error"_s, answer.error().word.text()},
                                                        {u"message"_s, answer.error().message}});
    }
    if (in.json)
        printJson(byName);
    else
        print(table({u"NODE"_s, u"FAULTS"_s}, rows));
    return failed ? ExitCode::Failed : ExitCode::Ok;
}

ExitCode show(const Invocation& in)
{
    return callAll(in, [](NodeClient& client, QObject* context, ClientCallback<QJsonObject> done) {
        client.json(route::faults, context, std::move(done));
    });
}

ExitCode clear(const Invocation& in)
{
    return callAll(in, [](NodeClient& client, QObject* context, ClientCallback<QJsonObject> done) {
        client.post(route::faults, {{u"clear"_s, true}}, context, std::move(done));
    });
}

} // namespace

QList<Command> faultCommands()
{
    const QCommandLineOption direction(
        u"direction"_s, u"out: drop messages from NODE to PEER; in: from PEER to NODE; both (default)."_s,
        u"out|in|both"_s, u"both"_s);
    const QCommandLineOption slowness(u"ms"_s, u"Delay of each disk operation with \"slow\" (default 50)."_s,
                                      u"MS"_s, u"50"_s);
    return {{u"fault show"_s, {}, 0, u"Show the injected faults."_s, {}, {}, show},
            {u"fault clear"_s,
             {},
             0,
             u"Remove all injected faults."_s,
             u"Removes the faults of every node that answers. A paused node answers after its pause."_s,
             {},
             clear},
            {u"fault cut"_s,
             u"NODE PEER"_s,
             2,
             u"Cut the link between two nodes, in one or both directions."_s,
             u"The nodes do not notice the cut, only missing messages."_s,
             {direction},
             cut},
            {u"fault delay"_s, u"NODE PEER MS"_s, 3, u"Delay messages from NODE to PEER."_s, {}, {}, delay},
            {u"fault loss"_s,
             u"NODE PEER PART"_s,
             3,
             u"Drop a share of the messages from NODE to PEER."_s,
             u"PART is the share, from 0 to 1."_s,
             {},
             loss},
            {u"fault heal"_s, u"NODE PEER"_s, 2, u"Remove the faults of a link."_s, {}, {}, heal},
            {u"fault pause"_s,
             u"NODE MS"_s,
             2,
             u"Freeze a node for a time, like a long garbage collection."_s,
             {},
             {},
             pause},
            {u"fault disk"_s,
             u"NODE slow|full|ok"_s,
             2,
             u"Make a node's disk slow or full, or normal again."_s,
             {},
             {slowness},
             disk},
            {u"fault clock"_s,
             u"NODE MS"_s,
             2,
             u"Shift a node's wall clock forward or back."_s,
             u"0 resets the clock. Put \"--\" before NODE if MS is negative."_s,
             {},
             clock}};
}

} // namespace ringmaster::ctl
