// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/doubled_records.h"
#include "tests/support/patience.h"
#include "tests/unit/client/fake_node.h"

#include <QTest>

using namespace ringmaster;

namespace {

// One key: a write with a context replaces all its siblings.
class StoredKey {
public:
    explicit StoredKey(QByteArrayList values)
        : m_values(std::move(values))
    {}

    FakeAnswer answer(const FakeRequest& request)
    {
        if (m_refusals > 0) {
            --m_refusals;
            return FakeAnswer::json(503, {{QStringLiteral("error"), QStringLiteral("quorum_not_met")}});
        }
        if (request.method == "PUT" && m_replacement) {
            m_values = {*std::exchange(m_replacement, std::nullopt)};
            if (request.headers.contains("if-match"))
                return FakeAnswer::json(412,
                                        {{QStringLiteral("error"), QStringLiteral("precondition_failed")}});
            m_values.append(request.body);
        } else if (request.method == "PUT") {
            if (request.headers.contains("x-ring-context"))
                m_values.clear();
            m_values.append(request.body);
        }
        QJsonObject object = fake::value(m_values.first());
        QJsonArray siblings;
        for (const QByteArray& value : std::as_const(m_values)) {
            QJsonObject sibling =
                fake::value(value).value(QStringLiteral("siblings")).toArray().at(0).toObject();
            sibling.insert(QStringLiteral("dot"),
                           QStringLiteral("00000000000000bb:%1").arg(siblings.size() + 1));
            siblings.append(sibling);
        }
        object.insert(QStringLiteral("siblings"), siblings);
        object.insert(QStringLiteral("sibling_count"), siblings.size());
        return FakeAnswer::json(200, object);
    }

    // A replica is away for this many requests.
    void refuse(int requests) { m_refusals = requests; }
    // Another client replaces all siblings just before the next write.
    void replaceBeforeNextWrite(const QByteArray& value) { m_replacement = value; }
    const QByteArrayList& values() const { return m_values; }

private:
    QByteArrayList m_values;
    int m_refusals = 0;
    std::optional<QByteArray> m_replacement;
};

} // namespace

class DoubledRecordsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void equalSiblingsBecomeOne();
    void everyRecordIsReadFromAllReplicas();
    void aForeignValueIsLeftAlone();
    void aValueThatWasReplacedMeanwhileDoesNotReturn();
    void aRecordWithSiblingsIsWrittenAnew();
    void waitsForAReplicaThatIsAway();
    void afterItsPatienceARecordIsUncertain();

private:
    // Returns the number of uncertain records.
    static qint64 merge(StoredKey& key, const QByteArrayList& values, int mergeMs = 30000);
};

qint64 DoubledRecordsTest::merge(StoredKey& key, const QByteArrayList& values, int mergeMs)
{
    FakeNode node([&key](const FakeRequest& request) { return key.answer(request); });
    DoubledRecords doubled({node.url()}, {}, std::chrono::milliseconds(mergeMs));
    bool isDone = false;
    doubled.merge({"k", values, 0}, [&isDone] { isDone = true; });
    return QTest::qWaitFor([&isDone] { return isDone; }, patienceMs) ? doubled.uncertain() : -1;
}

void DoubledRecordsTest::equalSiblingsBecomeOne()
{
    StoredKey key({"v", "v"});
    QCOMPARE(merge(key, {"v"}), 0);
    QCOMPARE(key.values(), QByteArrayList{"v"});
}

// The first reads do not know N yet, and several of them run at once.
void DoubledRecordsTest::everyRecordIsReadFromAllReplicas()
{
    StoredKey key({"v"});
    int fullReads = 0;
    FakeNode node([&](const FakeRequest& request) {
        fullReads += request.query.contains("pr=3") ? 1 : 0;
        return key.answer(request);
    });
    DoubledRecords doubled({node.url()}, {}, std::chrono::seconds(30));
    int merged = 0;
    for (int record = 0; record < 3; ++record)
        doubled.merge({"k", {"v"}, 0}, [&merged] { ++merged; });
    QTRY_COMPARE(merged, 3);
    QCOMPARE(fullReads, 3);
}

void DoubledRecordsTest::aForeignValueIsLeftAlone()
{
    StoredKey key({"v", "another", "v"});
    QCOMPARE(merge(key, {"v"}), 0);
    QCOMPARE(key.values().size(), 3);
}

void DoubledRecordsTest::aValueThatWasReplacedMeanwhileDoesNotReturn()
{
    StoredKey key({"v", "v"});
    key.replaceBeforeNextWrite("newer");
    QCOMPARE(merge(key, {"v"}), 0);
    QCOMPARE(key.values(), QByteArrayList{"newer"});
}

void DoubledRecordsTest::aRecordWithSiblingsIsWrittenAnew()
{
    StoredKey key({"a", "b", "a"});
    QCOMPARE(merge(key, {"a", "b"}), 0);
    QCOMPARE(key.values(), (QByteArrayList{"b", "a"}));
}

void DoubledRecordsTest::waitsForAReplicaThatIsAway()
{
    StoredKey key({"v", "v"});
    key.refuse(2);
    QCOMPARE(merge(key, {"v"}), 0);
    QCOMPARE(key.values(), QByteArrayList{"v"});
}

void DoubledRecordsTest::afterItsPatienceARecordIsUncertain()
{
    StoredKey key({"v", "v"});
    key.refuse(1'000'000);
    QCOMPARE(merge(key, {"v", "w"}, 100), 1);
    QCOMPARE(merge(key, {"v"}, 100), 0); // a second copy is overwritten
}

QTEST_GUILESS_MAIN(DoubledRecordsTest)
#include "doubled_records_test.moc"
