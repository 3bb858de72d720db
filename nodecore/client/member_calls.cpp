// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/member_calls.h"

#include "nodecore/client/client_json.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/protocol/route.h"

#include <algorithm>

namespace ringmaster {

const MemberSnapshot* findMember(const MemberList& members, const QString& name)
{
    const MemberSnapshot* found = nullptr;
    for (const MemberSnapshot& member : members) {
        if (member.name == name && (found == nullptr || found->state == MemberState::Removed))
            found = &member;
    }
    return found;
}

QStringList fullMembers(const MemberList& members)
{
    QStringList names;
    for (const MemberSnapshot& member : members) {
        if (member.reachable && !member.takesWrites)
            names.append(member.name);
    }
    return names;
}

MemberList reachableMembers(MemberList members)
{
    members.removeIf([](const MemberSnapshot& member) { return !member.reachable; });
    return members;
}

const MemberSnapshot* memberToConnectTo(const MemberList& members)
{
    auto found = std::ranges::find_if(members, [](const MemberSnapshot& member) {
        return member.reachable && member.state == MemberState::Ready;
    });
    if (found == members.end())
        found = std::ranges::find_if(members, &MemberSnapshot::reachable);
    return found == members.end() ? nullptr : &*found;
}

void askForMembers(NodeClient& cluster, QObject* context, ClientCallback<ClusterSnapshot> done)
{
    const auto take = [node = cluster.nodes().value(0),
                       done = std::move(done)](const ClientResult<QJsonObject>& answer) {
        done(parsedAnswer(answer, membersFrom).transform([&](const ClusterSnapshot& seen) {
            return withSchemeOf(node, seen);
        }));
    };
    cluster.json(route::members, context, take);
}

void MemberClients::follow(const MemberList& members)
{
    for (const MemberSnapshot& member : members) {
        if (&member == findMember(members, member.name))
            setAddress(member.name, member.url());
    }
}

NodeClient& MemberClients::setAddress(const QString& member, const QUrl& url)
{
    NodeClient& client = of(member);
    client.setNodes(url.isValid() ? QList<QUrl>{url} : QList<QUrl>());
    return client;
}

NodeClient& MemberClients::of(const QString& member)
{
    return m_clients.try_emplace(member, QList<QUrl>()).first->second;
}

QStringList MemberClients::names() const
{
    QStringList names;
    for (const auto& [name, client] : m_clients)
        names.append(name);
    return names;
}

ClientError noAnswerError(const MemberSnapshot& member)
{
    ClientError error;
    error.word = ErrorWord::NoAnswer;
    error.message = QStringLiteral("%1 (%2) does not answer.").arg(member.name, member.httpAddress);
    return error;
}

} // namespace ringmaster
