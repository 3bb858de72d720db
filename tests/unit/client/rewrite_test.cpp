// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/client_json.h"
#include "nodecore/client/key_edit.h"
#include "nodecore/client/rewrite.h"
#include "tests/support/patience.h"
#include "tests/unit/client/fake_node.h"

#include <QTest>

#include <chrono>
#include <optional>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

Key keyNamed(const QByteArray& name)
{
    return *Key::fromBytes(name);
}

ClientSibling siblingWith(const WholeValue& value, qint64 writtenMs)
{
    ClientSibling sibling;
    sibling.value = value.bytes;
    sibling.contentType = value.contentType;
    sibling.ttl = value.ttl;
    sibling.writtenMs = writtenMs;
    return sibling;
}

// The key "k" with the value "v", which is text/css and expires in a minute.
QJsonObject typedAnswer(bool isStrict)
{
    QJsonObject answer = fake::value("v");
    QJsonObject sibling = answer.value(u"siblings"_s).toArray().first().toObject();
    sibling.insert(u"content_type"_s, u"text/css"_s);
    sibling.insert(u"ttl_s"_s, 60);
    answer.insert(u"siblings"_s, QJsonArray{sibling});
    answer.insert(u"shows_content_types"_s, true);
    if (isStrict)
        answer.insert(u"version"_s, 3);
    return answer;
}

// Holds typedAnswer(), and takes every write.
FakeNode::Handler typedNode(bool isStrict)
{
    return [isStrict](const FakeRequest& request) {
        const QByteArray name = request.path.split('/').last();
        if (request.method != "GET")
            return FakeAnswer::json(200, fake::value(request.body, name));
        return name == "k" ? FakeAnswer::json(200, typedAnswer(isStrict))
                           : FakeAnswer::json(404, fake::absent(name));
    };
}

template <class T, class Start>
ClientResult<T> resultOf(Start start)
{
    QObject context;
    std::optional<ClientResult<T>> result;
    start(&context, [&result](const ClientResult<T>& answer) { result = answer; });
    if (!QTest::qWaitFor([&result] { return result.has_value(); }, patienceMs))
        return std::unexpected(ClientError());
    return *result;
}

ClientResult<KeyEditOutcome> saved(const FakeNode& node, const KeyEdit& edit)
{
    NodeClient client({node.url()});
    return resultOf<KeyEditOutcome>(
        [&](QObject* context, auto done) { saveKeyEdit(client, edit, context, done); });
}

FakeRequest putAmong(const FakeNode& node)
{
    for (const FakeRequest& request : node.requests()) {
        if (request.method == "PUT")
            return request;
    }
    return {};
}

} // namespace

class RewriteTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aMergeKeepsTheLatestTypeAndTheLongestTtl()
    {
        using std::chrono::seconds;
        ClientSibling tombstone = siblingWith({}, 9);
        tombstone.deleted = true;
        QList<ClientSibling> siblings{siblingWith({"old", "text/css", seconds(90)}, 1), tombstone,
                                      siblingWith({"new", {}, seconds(30)}, 3)};
        QVERIFY((keptValueOf(siblings) == WholeValue{"new", "text/css", seconds(90)}));
        QVERIFY(!haveDifferentTypes(siblings));
        siblings.append(siblingWith({"between", "text/html"}, 2));
        QVERIFY((keptValueOf(siblings) == WholeValue{"new", "text/html"}));
        QVERIFY(haveDifferentTypes(siblings));
        QVERIFY(keptValueOf({tombstone}) == WholeValue());
    }

    void onlyAMediaTypeIsAContentType()
    {
        QCOMPARE(parseContentType(u" text/html; charset=utf-8 "_s).value(),
                 QByteArray("text/html; charset=utf-8"));
        QVERIFY(parseContentType({}).value().isEmpty());
        QVERIFY(parseContentType(u"application/octet-stream"_s).value().isEmpty());
        for (const QString& bad :
             {u"html"_s, u"text/"_s, u"a/b; c\r\nX: y"_s, u"text/é"_s, QString(u"a/"_s + QString(127, u'b'))})
            QVERIFY2(!parseContentType(bad), qPrintable(bad));
    }

    void aTypeThatNoNodeStoresIsNotSent()
    {
        FakeNode node(typedNode(false));
        NodeClient client({node.url()});
        const auto written = resultOf<ClientValue>([&](QObject* context, auto done) {
            client.put(keyNamed("k"), {.bytes = "v", .contentType = "a/b\r\nX: y"}, {}, {}, context, done);
        });
        QVERIFY(!written && written.error().word == ErrorWord::Malformed);
        QVERIFY(node.requests().isEmpty());
    }

    void textTakesNoCodingFromAnOlderSibling()
    {
        const ClientSibling packed = siblingWith({"\x1f\x8b", "text/css; content-encoding=gzip"}, 1);
        const ClientSibling text = siblingWith({"p {}"}, 2);
        QCOMPARE(keptValueOf({packed, text}).contentType, "text/css");
        QCOMPARE(keptValueOf({packed}).contentType, packed.contentType);
    }

    void anEditChangesOnlyWhatItNames()
    {
        struct Row {
            KeyEdit edit;
            QByteArray type;
            QByteArray query;
        };
        const Key key = keyNamed("k");
        const ClientValue opened = readFrom(typedAnswer(false)).value();
        const QList<Row> rows{
            {{.key = key, .opened = opened, .value = "w"}, "text/css", "ttl_s=60&return=siblings"},
            {{.key = key, .opened = opened, .value = ""}, "text/css", "ttl_s=60&return=siblings"},
            {{.key = key, .opened = opened, .value = "v", .ttl = std::chrono::seconds(0)},
             "text/css",
             "return=siblings"},
            {{.key = key, .opened = opened, .value = "v", .contentType = QByteArray()},
             "application/octet-stream",
             "ttl_s=60&return=siblings"},
            {{.key = key, .opened = opened, .value = "v", .newName = keyNamed("n")},
             "text/css",
             "ttl_s=60&return=siblings"}};
        for (const Row& row : rows) {
            FakeNode node(typedNode(false));
            QVERIFY(saved(node, row.edit).value().kind == KeyEditOutcome::Kind::Saved);
            QCOMPARE(putAmong(node).body, row.edit.value);
            QCOMPARE(putAmong(node).headers.value("content-type"), row.type);
            QCOMPARE(putAmong(node).query, row.query);
        }
    }

    void aRenameDoesNotMakeAStrictValueOrdinary()
    {
        FakeNode node(typedNode(true));
        const auto outcome = saved(node, {.key = keyNamed("k"),
                                          .opened = readFrom(typedAnswer(true)).value(),
                                          .value = "v",
                                          .newName = keyNamed("n")});
        QVERIFY(!outcome && outcome.error().message.contains(u"no longer be strict"_s));
        QVERIFY(putAmong(node).method.isEmpty());
    }
};

QTEST_GUILESS_MAIN(RewriteTest)
#include "rewrite_test.moc"
