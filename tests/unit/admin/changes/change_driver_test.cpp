// SPDX-License-Identifier: GPL-3.0-or-later
// The driver of ring changes against fake nodes: n1 and n2 are members, n3 is dead, and n4 is on standby.
#include "nodecore/admin/changes/change_driver.h"
#include "nodecore/client/client_json.h"
#include "tests/unit/client/fake_node.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using Kind = ChangeWish::Kind;

namespace {

FakeAnswer conflict()
{
    return FakeAnswer::json(409, {{u"error"_s, u"conflict"_s}, {u"message"_s, u"No majority agrees."_s}});
}

FakeAnswer accepted()
{
    return FakeAnswer::json(200, {});
}

// A change is complete as soon as a node has accepted it.
struct FakeCluster {
    QList<FakeAnswer> answers; // to the next POSTs; after them, all are refused
    QStringList posts = {};    // "n4 /api/v1/cluster/join"
    QString joinerReplaces = {};
    bool n1FailsAfterThePost = false;
    QJsonArray transfers = {};
    bool isChanged = false;
    FakeNode n1{std::bind_front(&FakeCluster::answer, this, u"n1"_s)};
    FakeNode n2{std::bind_front(&FakeCluster::answer, this, u"n2"_s)};
    FakeNode n4{std::bind_front(&FakeCluster::answer, this, u"n4"_s)};
    NodeClient client{{n1.url()}};

    QString stateOf(const QString& name) const
    {
        if (name == u"n3")
            return isChanged ? u"REMOVED"_s : u"READY"_s;
        return name == u"n4" && !isChanged ? u"STANDBY"_s : u"READY"_s;
    }

    QJsonObject members() const
    {
        QJsonArray list;
        for (const auto& [name, address] : {std::pair{u"n1"_s, n1.address()},
                                            {u"n2"_s, n2.address()},
                                            {u"n3"_s, QString()},
                                            {u"n4"_s, n4.address()}}) {
            QJsonObject member = fake::member(name, address, name != u"n3");
            member.insert(u"state"_s, stateOf(name));
            list.append(member);
        }
        return fake::members(u"n1"_s, list);
    }

    FakeAnswer answer(const QString& name, const FakeRequest& request)
    {
        if (n1FailsAfterThePost && isChanged && name == u"n1")
            return FakeAnswer::json(503, {{u"error"_s, u"unavailable"_s}, {u"message"_s, u"Stopping."_s}});
        if (request.path == "/api/v1/members")
            return FakeAnswer::json(200, members());
        if (request.path == "/api/v1/cluster/progress")
            return FakeAnswer::json(200, {{u"node"_s, name},
                                          {u"state"_s, stateOf(name)},
                                          {u"replaces"_s, joinerReplaces},
                                          {u"changing"_s, false},
                                          {u"digest"_s, u"0123456789abcdef"_s},
                                          {u"transfers"_s, transfers},
                                          {u"members"_s, QJsonArray()}});
        posts.append(name + u' ' + QString::fromLatin1(request.path));
        const FakeAnswer next = answers.isEmpty() ? conflict() : answers.takeFirst();
        isChanged = next.status != 409;
        return next;
    }
};

struct DriverRun {
    DriverRun(FakeCluster& cluster, const ChangeRequest& change)
        : driver(change, cluster.client, membersFrom(cluster.members()).value().members)
    {
        QObject::connect(&driver, &ChangeDriver::ended, &driver, [this](ChangeEnd how) { end = how; });
        QObject::connect(&driver, &ChangeDriver::refused, &driver,
                         [this](const ClientError& error) { refusal = error.message; });
    }

    ChangeDriver driver;
    std::optional<ChangeEnd> end;
    QString refusal;
};

const ChangeRequest replacement{.kind = Kind::Replace, .node = u"n4"_s, .replaces = u"n3"_s};

} // namespace

class ChangeDriverTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aReplacementIsRetriedUntilTheMembersAgree()
    {
        FakeCluster cluster{{conflict(), conflict(), accepted()}};
        DriverRun run(cluster, replacement);
        run.driver.begin({}, Force::No);
        QTRY_VERIFY2(run.end == ChangeEnd::Done, qPrintable(run.refusal));
        QCOMPARE(cluster.posts, QStringList(3, u"n4 /api/v1/cluster/join"_s));
    }

    void aTransferThatIsEndingGivesNoTimeLeft()
    {
        const QJsonObject moved{{u"keys"_s, 5}, {u"bytes"_s, 50}};
        for (const auto& [reported, told] : {std::pair{0, std::optional<double>()}, {4000, 4000}}) {
            const QJsonObject transfer{{u"peer"_s, u"n2"_s},
                                       {u"taken"_s, moved},
                                       {u"given"_s, moved},
                                       {u"time_left_ms"_s, reported}};
            FakeCluster cluster{.answers = {accepted()}, .transfers = {transfer}};
            DriverRun run(cluster, replacement);
            run.driver.begin({}, Force::No);
            QTRY_VERIFY(run.end.has_value());
            QCOMPARE(run.driver.status().timeLeftMs, told);
        }
    }

    void aRemovalIsRetriedUntilTheMembersAgree()
    {
        FakeCluster cluster{{conflict(), accepted()}};
        DriverRun run(cluster, {Kind::Remove, u"n3"_s});
        run.driver.begin({}, Force::No);
        QTRY_VERIFY2(run.end == ChangeEnd::Done, qPrintable(run.refusal));
        QCOMPARE(cluster.posts, QStringList(2, u"n1 /api/v1/cluster/remove"_s));
    }

    void anotherMemberIsAskedWhenTheNamedNodeFails()
    {
        FakeCluster cluster{.answers = {accepted()}, .n1FailsAfterThePost = true};
        DriverRun run(cluster, {Kind::Remove, u"n3"_s});
        run.driver.begin({}, Force::No);
        QTRY_VERIFY(run.end.has_value());
        QCOMPARE(run.end, ChangeEnd::Done);
    }

    void theRetriesEndWithTheNodesRefusal()
    {
        FakeCluster cluster{{}};
        DriverRun run(cluster, replacement);
        run.driver.begin({}, Force::No);
        QTRY_COMPARE(run.refusal, u"No majority agrees."_s);
    }

    void aJoinIsNotRetried()
    {
        FakeCluster cluster{{conflict(), accepted()}};
        DriverRun run(cluster, {Kind::Join, u"n4"_s});
        run.driver.begin({}, Force::No);
        QTRY_COMPARE(run.refusal, u"No majority agrees."_s);
        QCOMPARE(cluster.posts.size(), 1);
    }

    void aNodeThatWasStartedToReplaceCannotJoin()
    {
        FakeCluster cluster{.answers = {accepted()}, .joinerReplaces = u"n3"_s};
        DriverRun run(cluster, {Kind::Join, u"n4"_s});
        run.driver.begin({}, Force::No);
        QTRY_VERIFY(run.refusal.startsWith(u"n4 was started to replace n3"));
        QCOMPARE(cluster.posts, QStringList());
    }

    void aChangeWhoseAnswerIsLostIsFollowedAndNotRepeated()
    {
        FakeCluster cluster{{FakeAnswer::hangUp()}};
        DriverRun run(cluster, replacement);
        run.driver.begin({}, Force::No);
        QTRY_VERIFY2(run.end == ChangeEnd::Done, qPrintable(run.refusal));
        QVERIFY(run.driver.lostAnswer());
        QCOMPARE(cluster.posts.size(), 1);
    }

    void aCancelledChangeIsNotRetried()
    {
        FakeCluster cluster{{conflict(), accepted()}};
        DriverRun run(cluster, replacement);
        run.driver.begin({}, Force::No);
        run.driver.cancel();
        QTRY_VERIFY(run.end == ChangeEnd::Cancelled);
        QCOMPARE(cluster.posts.size(), 1);
    }

    void aRemovalIsUndoneByTheFirstMemberThatCan()
    {
        FakeCluster cluster{{conflict(), accepted()}};
        DriverRun run(cluster, {Kind::Remove, u"n3"_s});
        bool isUndone = false;
        run.driver.askToUndo([&](const ClientResult<QJsonObject>& answer) { isUndone = answer.has_value(); });
        QTRY_VERIFY(isUndone);
        QCOMPARE(cluster.posts,
                 (QStringList{u"n1 /api/v1/cluster/cancel"_s, u"n2 /api/v1/cluster/cancel"_s}));
    }
};

QTEST_GUILESS_MAIN(ChangeDriverTest)
#include "change_driver_test.moc"
