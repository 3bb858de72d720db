// SPDX-License-Identifier: GPL-3.0-or-later
// Sends a request to all members of the cluster in parallel.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/client/snapshot_builder.h"

#include <QEventLoop>
#include <QTimer>

#include <algorithm>
#include <chrono>
#include <memory>

namespace ringmaster::ctl {

using Members = QList<MemberSnapshot>; // sorted by name

// The member list of the first node that answers.
ClientResult<Members> membersOf(const Invocation& in);

// True if the member left or was removed, and cannot be reached: commands do not ask it.
bool isGoneForGood(const MemberSnapshot& member);
// The members whose own data a report needs: all except those that are gone for good. Members that left or
// were removed are asked for /health first, because their failure may not be detected yet.
ClientResult<Members> membersToAsk(const Invocation& in);

// The nodes over which a command for many keys spreads its requests: those of --url or RINGCTL_URL if given,
// otherwise all reachable members.
QList<QUrl> nodesForManyKeys(const Invocation& in);

template <class T>
struct MemberAnswer {
    QString member;
    ClientResult<T> answer;
};

// How long to wait for unreachable members after all reachable ones have answered.
inline constexpr std::chrono::milliseconds waitForUnreachable{1000};

// The error that replaces the answer of a member that did not answer in time.
ClientError noAnswerError(const MemberSnapshot& member);
// Text to follow a member's name: "does not answer", or the member's error message.
QString noAnswerText(const ClientError& error);

// Calls start(client, context, callback) for each member. Returns one answer per member, in the same order,
// when all have answered or failed.
template <class T, class Start>
QList<MemberAnswer<T>> askMembers(const Members& members, Start start)
{
    QEventLoop loop;
    QObject context;
    std::vector<std::unique_ptr<NodeClient>> clients;
    std::vector<std::optional<ClientResult<T>>> answers(static_cast<size_t>(members.size()));
    const auto isAwaited = [&](bool reachableOnly) {
        for (size_t i = 0; i < answers.size(); ++i) {
            if (!answers[i] && (members.at(static_cast<qsizetype>(i)).reachable || !reachableOnly))
                return true;
        }
        return false;
    };
    const auto endSoon = [&] {
        if (!isAwaited(false))
            loop.quit();
        else if (!isAwaited(true))
            QTimer::singleShot(waitForUnreachable, &loop, &QEventLoop::quit);
    };
    for (const MemberSnapshot& member : members) {
        const size_t i = clients.size();
        clients.push_back(std::make_unique<NodeClient>(QList<QUrl>{member.url()}));
        start(*clients.back(), &context, [&, i](ClientResult<T> answer) {
            answers[i] = std::move(answer);
            endSoon();
        });
    }
    endSoon();
    if (isAwaited(false))
        loop.exec();
    QList<MemberAnswer<T>> all;
    for (size_t i = 0; i < answers.size(); ++i) {
        const MemberSnapshot& member = members.at(static_cast<qsizetype>(i));
        if (!answers[i])
            answers[i] = tl::make_unexpected(noAnswerError(member));
        all.append({member.name, std::move(*answers[i])});
    }
    return all;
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
