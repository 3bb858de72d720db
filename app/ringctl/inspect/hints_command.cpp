// SPDX-License-Identifier: GPL-3.0-or-later
// hints: shows the hints that nodes keep for others.
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/protocol/answers/fields.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

using HintAnswers = QList<MemberAnswer<ClientHints>>;

QJsonObject hintsJson(const HintAnswers& answers)
{
    QJsonArray nodes;
    qint64 total = 0;
    for (const auto& [member, answer] : answers) {
        if (!answer) {
            nodes.append(QJsonObject{{u"node"_s, member}, {u"error"_s, answer.error().message}});
            continue;
        }
        QJsonObject object = answerJson(*answer);
        object.insert(u"node"_s, member);
        nodes.append(object);
        total += answer->count;
    }
    return {{u"count"_s, total}, {u"nodes"_s, nodes}};
}

QString stateOfHints(const ClientHints::Owed& owed, const Members& members)
{
    if (!owed.reachable)
        return u"waiting for %1"_s.arg(owed.to);
    return fullMembers(members).contains(owed.to) ? u"%1 takes no writes"_s.arg(owed.to)
                                                  : u"being delivered"_s;
}

void printHints(const HintAnswers& answers, const Members& members)
{
    QList<QStringList> rows;
    for (const auto& [member, answer] : answers) {
        if (!answer)
            continue;
        for (const ClientHints::Owed& one : answer->owed)
            rows.append({member, one.to, QString::number(one.hints), QString::number(one.bytes),
                         stateOfHints(one, members)});
    }
    if (rows.isEmpty())
        print(u"No node keeps hints."_s);
    else
        print(table({u"NODE"_s, u"KEEPS FOR"_s, u"HINTS"_s, u"BYTES"_s, u"STATE"_s}, rows, {2, 3}));
}

ExitCode hints(const Invocation& in)
{
    const auto members = membersToAsk(in);
    if (!members)
        return fail(members.error(), in.json);
    const HintAnswers answers = askMembers<ClientHints>(
        *members, [](NodeClient& client, QObject* context, ClientCallback<ClientHints> done) {
            client.hints(context, std::move(done));
        });
    if (in.json)
        printJson(hintsJson(answers));
    else
        printHints(answers, *members);
    bool isWhole = true;
    for (const auto& [member, answer] : answers) {
        isWhole = isWhole && answer;
        if (!answer && !in.json)
            note(u"%1 %2: its hints are unknown."_s.arg(member, noAnswerText(answer.error())));
    }
    return isWhole ? ExitCode::Ok : ExitCode::Failed;
}

} // namespace

QList<Command> hintCommands()
{
    return {
        {u"hints"_s,
         {},
         0,
         u"Show the hints that nodes keep for unreachable replicas."_s,
         u"A hint is a write that a replica has missed. The node that keeps it delivers it when the replica "
         "is back. Exit code 1 if a node does not answer."_s,
         {},
         hints}};
}

} // namespace ringmaster::ctl
