// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/member_calls.h"

#include "nodecore/client/published_ports.h"
#include "nodecore/protocol/route.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// Also finds out, once, whether an address that no member announces is a published port.
ClientResult<ClusterSnapshot> membersSeenBy(NodeClient& client)
{
    static QSet<QUrl> probed;
    const auto cluster =
        await<ClusterSnapshot>([&](QObject* context, auto done) { askForMembers(client, context, done); });
    for (const QUrl& given : client.nodes()) {
        if (!cluster || probed.contains(given) ||
            std::ranges::count(cluster->members, given, &MemberSnapshot::url) > 0)
            continue;
        probed.insert(given);
        (void)await<bool>(
            [&](QObject* context, auto done) { published::learn(given, context, [done] { done(true); }); });
    }
    return cluster;
}

} // namespace

ClientResult<ClusterSnapshot> snapshotOf(const Invocation& in)
{
    NodeClient client(in.nodes);
    return membersSeenBy(client);
}

ClientResult<ClusterSnapshot> snapshotWithRingOf(NodeClient& client)
{
    const auto members = membersSeenBy(client);
    if (!members)
        return members;
    const auto answer =
        await<QJsonObject>([&](QObject* context, auto done) { client.json(route::ring, context, done); });
    if (!answer)
        return std::unexpected(answer.error());
    auto ring = ringFrom(*answer);
    if (!ring)
        return std::unexpected(badAnswer({}, ring.error()));
    SnapshotBuilder picture;
    picture.setMembers(client.nodes().first(), *members);
    picture.setRing(std::move(*ring));
    return picture.snapshot();
}

ClientResult<Members> membersOf(const Invocation& in)
{
    return snapshotOf(in).transform([](const ClusterSnapshot& snapshot) { return snapshot.members; });
}

ActorNames actorNamesFor(const Invocation& in, const QStringList& dots)
{
    constexpr qsizetype mostAsked = 64;
    ActorNames names;
    if (dots.isEmpty())
        return names;
    Members members = membersOf(in).value_or(Members());
    names.learn(members);
    QSet<QString> writers;
    for (const QString& dot : dots)
        writers.insert(names.nameOf(dot.section(u':', 0, 0)).node);
    members.removeIf([&](const MemberSnapshot& member) {
        return !member.reachable || !(writers.contains(member.name) || writers.contains(QString()));
    });
    const auto ask = [](NodeClient& client, QObject* context, ClientCallback<ClusterSnapshot> done) {
        askForMembers(client, context, std::move(done));
    };
    // Names are not worth a wait: members that count as unreachable get only a second.
    members = members.mid(0, mostAsked);
    for (MemberSnapshot& member : members)
        member.reachable = false;
    for (const auto& [name, answer] : askMembers<ClusterSnapshot>(members, ask)) {
        if (const MemberSnapshot* own = answer ? findMember(answer->members, name) : nullptr)
            names.learn({*own});
    }
    return names;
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

QString noAnswerText(const ClientError& error)
{
    return error.status == 0 && error.tls == TlsProblem::None ? u"does not answer"_s : error.message;
}

} // namespace ringmaster::ctl
