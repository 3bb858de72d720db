// SPDX-License-Identifier: GPL-3.0-or-later
// Blocking calls to the members of the cluster.
#pragma once

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/command.h"
#include "nodecore/client/actor_names.h"
#include "nodecore/client/member_calls.h"
#include "nodecore/client/snapshot_builder.h"

#include <algorithm>
#include <deque>

namespace ringmaster::ctl {

using Members = MemberList;

// The settings and members, as the first node that answers knows them.
ClientResult<ClusterSnapshot> snapshotOf(const Invocation& in);
// The same with the tokens of the ring.
ClientResult<ClusterSnapshot> snapshotWithRingOf(NodeClient& client);
ClientResult<Members> membersOf(const Invocation& in);

// True if the member left or was removed, and cannot be reached: commands do not ask it.
bool isGoneForGood(const MemberSnapshot& member);
// The members whose own data a report needs: all except those that are gone for good. Members that left or
// were removed are asked for /health first, because their failure may not be detected yet.
ClientResult<Members> membersToAsk(const Invocation& in);

// Names the actors of these dots. Asks their nodes, or all reachable members if an actor is unknown. An actor
// that no answer explains keeps its digits.
ActorNames actorNamesFor(const Invocation& in, const QStringList& dots);

// The nodes over which a command for many keys spreads its requests: those of --url or RINGCTL_URL if given,
// otherwise all reachable members.
QList<QUrl> nodesForManyKeys(const Invocation& in);

// Text to follow a member's name: "does not answer", or the member's error message.
QString noAnswerText(const ClientError& error);

// askEachMember() that waits for the answers. Calls start(client, context, callback) for each member.
template <class T, class Start>
MemberAnswers<T> askMembers(const Members& members, Start start)
{
    std::deque<NodeClient> clients;
    const auto ask = [&](const MemberSnapshot& member, QObject* context, ClientCallback<T> done) {
        start(clients.emplace_back(QList<QUrl>{member.url()}), context, std::move(done));
    };
    return *await<MemberAnswers<T>>(
        [&](QObject* context, auto done) { askEachMember<T>(members, context, ask, done); });
}

// The same for commands that poll. entries: one per member, with the fields `node` (its name) and `problem`.
// Calls take(entry, answer) for each answer. A member that fails gets the error as its `problem` and leaves
// `members`, so it is not asked again.
template <class T, class Entry, class Start, class Take>
void askRemaining(Members& members, QList<Entry>& entries, Start start, Take take)
{
    for (const auto& each : askMembers<T>(members, start)) {
        const auto entry = std::find_if(entries.begin(), entries.end(),
                                        [&](const Entry& one) { return one.node == each.member; });
        if (each.answer) {
            take(*entry, *each.answer);
            continue;
        }
        entry->problem = noAnswerText(each.answer.error());
        members.removeIf([&](const MemberSnapshot& member) { return member.name == each.member; });
    }
}

} // namespace ringmaster::ctl
