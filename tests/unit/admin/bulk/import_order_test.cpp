// SPDX-License-Identifier: GPL-3.0-or-later
// A large import is sorted by slot, and loses no record and no promise by that.
#include "nodecore/admin/bulk/files/packing.h"
#include "nodecore/admin/bulk/import_feed.h"
#include "tests/support/http_node_fixture.h"

#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTemporaryDir>

using namespace ringmaster;

namespace {

QList<Record> drawRecords(int keys, int valueBytes)
{
    QRandomGenerator random(31);
    QList<Record> records;
    for (int line = 1; line <= 12'000; ++line) {
        Record& record =
            records.emplace_back(Record{"\xff" + QByteArray::number(random.bounded(keys)), {}, line});
        for (int left = 1 + line % 2; left > 0; --left)
            record.append({.bytes = QByteArray(random.bounded(valueBytes), char(line)),
                           .contentType = line % 5 == 0 && left == 1 ? "a/b" : "",
                           .ttl = std::chrono::seconds(line % 3)});
        record.isStrict = line % 7 == 0;
    }
    return records;
}

enum class First { Pass, AreHeld };

QList<Record> ordered(const QList<Record>& records, const SlotSorter::Options& options,
                      First first = First::Pass)
{
    ImportOrder order;
    if (first == First::AreHeld)
        order.holdFirstRecords();
    order.allowSorting(options);
    QList<Record> taken;
    for (const Record& record : records) {
        order.add(record);
        if (record.line == records.size())
            order.end();
        while (order.hasReady())
            taken.append(order.take().value());
    }
    return taken;
}

QList<Record> byKey(QList<Record> records)
{
    std::stable_sort(records.begin(), records.end(),
                     [](const Record& a, const Record& b) { return a.key < b.key; });
    return records;
}

bool isInStoreOrder(const Record& a, const Record& b)
{
    const Key first = *Key::fromBytes(a.key);
    const Key second = *Key::fromBytes(b.key);
    return std::pair(slotOf(Partitioner::Md5, first).value, first) <
           std::pair(slotOf(Partitioner::Md5, second).value, second);
}

QByteArray gzipped(const QByteArray& text)
{
    PendingBytes input;
    input.append(text);
    input.flow = PendingBytes::Flow::Ended;
    GzipStream stream(GzipStream::Direction::Pack);
    QByteArray packed;
    for (QByteArray piece = stream.next(input).value(); !piece.isEmpty(); piece = stream.next(input).value())
        packed += piece;
    return packed;
}

} // namespace

class ImportOrderTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void recordsComeInTheOrderOfAStore()
    {
        const QList<Record> taken =
            ordered(drawRecords(8000, 100), {.folder = m_folder.path(), .pieceBytes = 200});
        QVERIFY(std::is_sorted(taken.begin() + ImportOrder::firstRecords, taken.end(), isInStoreOrder));
        QVERIFY(QDir(m_folder.path()).isEmpty());
    }

    void everyRecordComesOnceAndThoseOfAKeyInTheirOrder()
    {
        const QList<Record> records = drawRecords(8000, 100);
        for (const SlotSorter::Options& options : std::vector<SlotSorter::Options>{
                 {.folder = m_folder.path()},
                 {.folder = m_folder.path(), .lanes = 7, .pieceBytes = 200},
                 {.folder = m_folder.path(), .mostBytes = 200'000, .pieceBytes = 200},
                 {.folder = m_folder.filePath(QStringLiteral("missing")), .pieceBytes = 900}}) {
            const QList<Record> taken = ordered(records, options);
            QVERIFY(taken != records);
            QVERIFY(taken == ordered(records, options, First::AreHeld));
            QVERIFY(byKey(taken) == byKey(records));
        }
    }

    void largeRecordsAndFrequentKeysPassAsTheyCome()
    {
        for (const QList<Record>& records : {drawRecords(8000, 3000), drawRecords(50, 100)})
            QVERIFY(ordered(records, {.folder = m_folder.path()}).last(8000) == records.last(8000));
    }

    void theRecordsBeforeAFailedLineAreWritten_data()
    {
        QTest::addColumn<QByteArray>("bad");
        QTest::newRow("no record") << QByteArray("no tab\n");
        QTest::newRow("refused by the node") << QByteArray("\xff"
                                                           "ringmaster/x\tv\n");
    }
    void theRecordsBeforeAFailedLineAreWritten()
    {
        QFETCH(const QByteArray, bad);
        constexpr int badLine = 11'000;
        HttpNodeFixture fixture;
        QVERIFY(fixture.waitUntilServing());
        QByteArray file;
        for (int line = 1; line <= 12'000; ++line)
            file += line == badLine ? bad : QByteArray::number(line) + "\tv\n";
        Retries retries;
        ImportFeed feed({QUrl(QStringLiteral("http://127.0.0.1:%1").arg(fixture.port()))}, {}, retries,
                        {.format = RecordFormat::Tsv, .encoding = QStringLiteral("bytes")});
        connect(&feed, &ImportFeed::recordFailed, &feed, &ImportFeed::stopAt);
        const QSignalSpy failed(&feed, &ImportFeed::recordFailed);
        const QSignalSpy finished(&feed, &ImportFeed::finished);
        feed.setFileSize(qint64{1} << 30);
        feed.take(file);
        QVERIFY(!feed.hasSorted() && !feed.wantsBytes());
        QTRY_VERIFY(feed.wantsBytes() || !failed.isEmpty());
        QVERIFY(feed.bytesDone() < file.size() / 2 || !failed.isEmpty());
        feed.end();
        QTRY_COMPARE(finished.size(), 1);
        QVERIFY(feed.hasSorted());
        QCOMPARE(failed.size(), 1);
        for (int line = 1; line < badLine; ++line)
            QVERIFY(
                fixture.node().ownCopies().ownCopy(*Key::fromBytes(QByteArray::number(line)))->hasValue());
    }

    void theRecordsBeforeABadOneOnTheSameLineAreWritten()
    {
        HttpNodeFixture fixture;
        QVERIFY(fixture.waitUntilServing());
        QByteArray file = "[";
        for (int i = 0; i < 3000; ++i)
            file += QByteArray(R"({"key":"N","value":"v"},)").replace('N', QByteArray::number(i));
        file += R"({"key":"bad","value":null},{"key":"later","value":"v"}])";
        Retries retries;
        ImportFeed feed({QUrl(QStringLiteral("http://127.0.0.1:%1").arg(fixture.port()))}, {}, retries, {});
        connect(&feed, &ImportFeed::recordFailed, &feed, &ImportFeed::stopAt);
        const QSignalSpy finished(&feed, &ImportFeed::finished);
        feed.setFileSize(qint64{1} << 30);
        feed.take(file);
        feed.end();
        QTRY_COMPARE(finished.size(), 1);
        QCOMPARE(feed.importer().written(), 3000);
    }

    void aFileIsCheckedBeforeItsFirstWrite_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<int>("scans");
        QTest::addColumn<int>("written");
        const auto lines = [](int count, int valueBytes) {
            QByteArray text;
            for (int line = 1; line <= count; ++line)
                text += QByteArray::number(line) + '\t' + QByteArray(valueBytes, 'v') + '\n';
            return text;
        };
        const auto addRows = [](const char* name, const QByteArray& text, int scans, int written) {
            const QByteArray file = gzipped(text);
            QTest::addRow("%s", name) << file << scans << written;
            QTest::addRow("%s, cut off", name) << file.chopped(4) << scans << 0;
        };
        addRows("sorted at once", lines(3000, 100), 0, 3000);
        addRows("only first records", lines(2000, 100), 0, 2000);
        addRows("large records", lines(30, 100'000), 1, 30);
        addRows("a frequent key", lines(2100, 100) + lines(1, 1).repeated(40) + lines(1000, 100), 1, 3140);
        const QByteArray refused = lines(1999, 100) + "\xffringmaster/x\tv\n" + lines(1000, 100);
        addRows("a refused record", refused, 0, 1999);
        addRows("a refused record before a bad line", refused + "no tab\n" + lines(1000, 100), 1, 1999);
        addRows("a bad line", lines(2100, 100) + "no tab\n" + lines(2000, 100), 1, 2100);
    }
    void aFileIsCheckedBeforeItsFirstWrite()
    {
        QFETCH(const QByteArray, file);
        QFETCH(const int, written);
        HttpNodeFixture fixture;
        QVERIFY(fixture.waitUntilServing());
        Retries retries;
        ImportFeed feed({QUrl(QStringLiteral("http://127.0.0.1:%1").arg(fixture.port()))}, {}, retries,
                        {.format = RecordFormat::Tsv, .encoding = QStringLiteral("bytes")});
        connect(&feed, &ImportFeed::recordFailed, &feed, &ImportFeed::stopAt);
        const QSignalSpy failed(&feed, &ImportFeed::recordFailed);
        const QSignalSpy finished(&feed, &ImportFeed::finished);
        int scans = 0;
        feed.checkWholeFileFirst([&] {
            ++scans;
            RecordReader reader({.format = RecordFormat::Tsv, .encoding = QStringLiteral("bytes")});
            reader.feed(file);
            reader.end();
            while (reader.next()) {
            }
            return reader.findings();
        });
        feed.setFileSize(qint64{1} << 30);
        feed.take(file);
        feed.end();
        QTRY_COMPARE(finished.size(), 1);
        QTEST(scans, "scans");
        QCOMPARE(feed.importer().written(), written);
        QCOMPARE(feed.findings().refusal.has_value(), written == 0);
        for (const QVariantList& failure : failed)
            QCOMPARE(failure.first().toInt(), written + 1);
    }

private:
    QTemporaryDir m_folder;
};

QTEST_GUILESS_MAIN(ImportOrderTest)
#include "import_order_test.moc"
