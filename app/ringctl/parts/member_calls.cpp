// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/member_calls.h"

#include "app/ringctl/parts/await.h"
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/route.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

ClientResult<Members> membersOf(const Invocation& in)
{
    NodeClient client(in.nodes);
    const auto answer =
        await<QJsonObject>([&](QObject* context, auto done) { client.json(route::members, context, done); });
    if (!answer)
        return tl::make_unexpected(answer.error());
    const auto snapshot = membersFrom(*answer);
    if (snapshot)
        return withSchemeOf(in.nodes.first(), *snapshot).members;
    return tl::make_unexpected(badAnswer({}, snapshot.error()));
}

QList<QUrl> nodesForManyKeys(const Invocation& in)
{
    if (in.nodesGiven)
        return in.nodes;
    QList<QUrl> nodes;
    for (const MemberSnapshot& member : membersOf(in).value_or(Members())) {
        const QUrl url = member.url();
        if (member.reachable && url.isValid())
            nodes.append(url);
    }
    return nodes.isEmpty() ? in.nodes : nodes;
}

bool isGoneForGood(const MemberSnapshot& member)
{
    return !member.reachable && hasLeftRing(member);
}

ClientResult<Members> membersToAsk(const Invocation& in)
{
    auto members = membersOf(in);
    if (!members)
        return members;
    members->removeIf(isGoneForGood);
    Members leaving = *members;
    leaving.removeIf([](const MemberSnapshot& member) { return !hasLeftRing(member); });
    for (const auto& [name, answer] : askMembers<QJsonObject>(
             leaving, [](NodeClient&client, QObject*context, ClientCallback<QJsonObject> done) {
                 client.json(route::health, context, std::move(done));
             })) {
        if (!answer && answer.error().status == 0)
            members->removeIf([&gone = name](const MemberSnapshot& member) { return member.name == gone; });
    }
    return members;
}

ClientError noAnswerError(const MemberSnapshot& member)
{
    ClientError error;
    error.word = ErrorWord::NoAnswer;
    error.message = u"%1 (%2) does not answer."_s.arg(member.name, member.httpAddress);
    return error;
}

QString noAnswerText(const ClientError& error)
{
    return error.status == 0 && error.tls == TlsProblem::None ? u"does not answer"_s : error.message;
}

} // namespace ringmaster::ctl
