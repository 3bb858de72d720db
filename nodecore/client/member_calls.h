// SPDX-License-Identifier: GPL-3.0-or-later
// Calls to single members, and to many members at once. Asynchronous, on one thread.
#pragma once

#include "nodecore/client/node_client.h"

#include <QTimer>

#include <map>

namespace ringmaster {

using MemberList = QList<MemberSnapshot>; // sorted by name

// Returns null if there is no such member. A node that was removed and has joined again is listed twice; this
// returns the later member.
const MemberSnapshot* findMember(const MemberList& members, const QString& name);
MemberList reachableMembers(MemberList members);
// Returns the reachable member whose address a person should copy: if possible one that is on the ring and
// stays there. Null if none is reachable.
const MemberSnapshot* memberToConnectTo(const MemberList& members);
// The names of the members that are reachable, but take no writes.
QStringList fullMembers(const MemberList& members);

// Asks any node of the cluster for its members and settings. The members keep the scheme of the client.
void askForMembers(NodeClient& cluster, QObject* context, ClientCallback<ClusterSnapshot> done);

// One NodeClient for each member, so that a request goes to the member that was chosen for it. The clients
// are valid as long as this object.
class MemberClients {
public:
    explicit MemberClients(const MemberList& members = {}) { follow(members); }

    // Takes the members' present addresses.
    void follow(const MemberList& members);
    // Returns the member's client. With an invalid address, all its calls fail.
    NodeClient& setAddress(const QString& member, const QUrl& url);
    // If the member has no address, all calls fail.
    NodeClient& of(const QString& member);
    QStringList names() const; // sorted

private:
    std::map<QString, NodeClient> m_clients;
};

template <class T>
struct MemberAnswer {
    QString member;
    ClientResult<T> answer;
};
template <class T>
using MemberAnswers = QList<MemberAnswer<T>>;

// How long askEachMember() waits for unreachable members after all reachable ones have answered.
inline constexpr std::chrono::milliseconds waitForUnreachable{1000};
ClientError noAnswerError(const MemberSnapshot& member);

// Calls ask(member, context, callback) for each member, which passes the last two to the member's client.
// Then calls done from the event loop with one answer for each member, in their order. Destroying `context`
// drops the calls and the answers; done may do that.
template <class T, class Ask>
void askEachMember(const MemberList& members, QObject* context, Ask ask,
                   std::function<void(const MemberAnswers<T>&)> done)
{
    struct Round {
        MemberAnswers<T> answers;
        qsizetype awaited;
        qsizetype awaitedReachable;
    };
    const auto round = std::make_shared<Round>(Round{{}, members.size(), reachableMembers(members).size()});
    auto* end = new QTimer(context); // also the context of the calls
    const auto finish = [end, round, done = std::move(done)] {
        end->deleteLater();
        done(MemberAnswers<T>(round->answers));
    };
    QObject::connect(end, &QTimer::timeout, end, finish, Qt::SingleShotConnection);
    const auto endSoon = [end, round] {
        if (round->awaited == 0)
            end->start(0);
        else if (round->awaitedReachable == 0 && !end->isActive())
            end->start(waitForUnreachable);
    };
    for (qsizetype i = 0; i < members.size(); ++i) {
        const MemberSnapshot& member = members.at(i);
        round->answers.append({member.name, std::unexpected(noAnswerError(member))});
        ask(member, end, [round, endSoon, i, isReachable = member.reachable](ClientResult<T> answer) {
            round->answers[i].answer = std::move(answer);
            --round->awaited;
            round->awaitedReachable -= isReachable ? 1 : 0;
            endSoon();
        });
    }
    endSoon();
}

// Returns the answers of the members that have not failed.
template <class T>
QList<T> successesOf(const MemberAnswers<T>& answers)
{
    QList<T> values;
    for (const MemberAnswer<T>& each : answers) {
        if (each.answer)
            values.append(*each.answer);
    }
    return values;
}

} // namespace ringmaster
