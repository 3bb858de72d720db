// SPDX-License-Identifier: GPL-3.0-or-later
// Files that come from Redis, etcd and SQLite, and columns of counters.
#include "nodecore/admin/bulk/files/packing.h"
#include "nodecore/admin/bulk/files/record_writer.h"
#include "nodecore/admin/bulk/reader.h"
#include "nodecore/engine/version/crdt/value.h"

#include <QDateTime>
#include <QTest>

#include <random>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

struct Reading {
    QByteArray records; // "key=value|key:set=value@ttl|", with "?" for a bad line
    FileFindings findings;

    QString refusal() const { return findings.refusal.value_or(FileRefusal()).cause; }
};

QByteArray textOf(const Record& record)
{
    const WholeValue value = record.whole(0);
    QByteArray text = record.key;
    if (const auto type = crdt::typeOfContent(value.contentType))
        text += ':' + QString(crdt::nameOf(*type)).toUtf8();
    text += '=' + value.bytes;
    if (value.ttl.count() > 0)
        text += '@' + QByteArray::number(value.ttl.count());
    return text + '|';
}

Reading readingOf(const QByteArray& file, const ReadOptions& options)
{
    constexpr qsizetype piece = 7;
    RecordReader reader(options);
    QByteArray records;
    for (qsizetype at = 0; at < file.size() + piece; at += piece) {
        at < file.size() ? reader.feed(file.mid(at, piece)) : reader.end();
        while (const auto record = reader.next())
            records += *record ? textOf(**record) : "?";
    }
    return {.records = records, .findings = reader.findings()};
}

QByteArray gzipped(const QByteArray& file)
{
    PendingBytes input;
    input.append(file);
    input.flow = PendingBytes::Flow::Ended;
    return GzipStream(GzipStream::Direction::Pack).next(input).value_or(QByteArray());
}

// field: one more auxiliary field of the header.
QByteArray snapshotWith(const QByteArray& field = {})
{
    return "REDIS0010\xfa\tredis-ver\0067.0.15" + field + "\xfe\0\0\1k\1v\xff"_ba + QByteArray(8, '\0');
}

const QByteArray respSet = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$3\r\na,b\r\n";
const QByteArray respSelect = "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n";
const ReadOptions redisJson{.format = RecordFormat::RedisJson};

} // namespace

class OtherStoresTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFileThatIsNoTableIsRefusedWithItsWayIn_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QString>("way");
        const auto add = [](const char* name, const QByteArray& file, const char* way) {
            QTest::newRow(name) << file << QString::fromUtf8(way);
        };
        add("RDB", snapshotWith(), "dump.rdb in");
        add("RDB without fields", "REDIS0006\xfe\0\0\1k\1v\xff"_ba, "dump.rdb in");
        add("RDB that is no preamble", snapshotWith("\xfa\014aof-preamble\xc0\0"_ba), "dump.rdb in");
        add("Valkey", "VALKEY080\xfa\nvalkey-ver\0059.0.0", "\"valkey-server --port");
        add("preamble", snapshotWith("\xfa\014aof-preamble\xc0\1") + respSet, "appendonly.aof in");
        add("base", snapshotWith("\xfa\010aof-base\xc0\1"), "--appendfilename appendonly.aof\"");
        add("log", respSelect + respSet, "appendonly.aof in");
        add("log with times", "#TS:1700000000\r\n" + respSet, "appendonly.aof in");
        add("manifest", "file shop.aof.2.base.rdb seq 2 type b\n", "--appendfilename shop.aof\"");
        add("manifest after an upgrade", "file shop.aof seq 1 type b\n", "--appendfilename shop.aof\"");
        add("RESP", respSet, "--pipe");
        add("inline", "SET a 1\r\nsadd s x y\r\n", "--pipe");
        add("inline with quoted commas", "SET a \"x,y\"\nSET     b 'z,w'\n", "--pipe");
        add("inline with some commas", "# seed\nSET a 1,2\nDEL b\nOTHER c\nHSET h f v\n", "--pipe");
        add("etcd", "\0\0\0\0\0\0\0\0\4\0\0\0\0\0\0\0\xed\xda\x0c\xed\2\0"_ba, "snapshot restore");
        add("etcd without keys", R"({"header":{"cluster_id":1,"raft_term":2}})", "--prefix");
        add("SQLite", "SQLite format 3\0\x10\0"_ba, "sqlite3 -header -csv");
        add("Markdown", "| key | value |\n|---|---|\n| a | 1 |\n", "Markdown");
        add("Markdown below a title", "# Prices\r\n\r\nsku | price\r\n:-- | --:\r\na | 1\r\n", "Markdown");
        add("image", "\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0,\1"_ba, "binary");
        add("zeros", QByteArray(70'000, '\0'), "binary");
    }

    void aFileThatIsNoTableIsRefusedWithItsWayIn()
    {
        QFETCH(QByteArray, file);
        QFETCH(QString, way);
        for (const QString& name : {u"-"_s, u"data"_s, u"data.csv"_s}) {
            for (const QByteArray& bytes : {file, gzipped(file)}) {
                const Reading reading = readingOf(bytes, {.fileName = name});
                QCOMPARE(reading.records, "");
                QVERIFY2(reading.refusal().contains(way), qPrintable(reading.refusal()));
            }
        }
    }

    void aValueMayBeATableOfMarkdown()
    {
        QCOMPARE(readingOf("key,value\nk,\"a|b\n-|-\n1|2\"\n", {.fileName = u"data.csv"_s}).records,
                 "k=a|b\n-|-\n1|2|");
    }

    void aListOfVariablesIsNoTable()
    {
        for (const QString& name : {u".env"_s, u"shop/prod.env"_s, u".env.local"_s})
            QVERIFY(readingOf("HOSTS=a,b\nPORTS=1,2\n", {.fileName = name}).refusal().contains(u"variables"));
        QCOMPARE(readingOf("key,value\na,1\n", {.fileName = u"prod.env.csv"_s}).records, "a=1|");
    }

    void anIncrementNeedsItsWholeFolder()
    {
        QVERIFY(readingOf(respSelect, {.fileName = u"old/my shop.3.incr.aof"_s})
                    .refusal()
                    .contains(u"--appendfilename 'my shop'"));
    }

    void randomBytesAreNoTable()
    {
        constexpr unsigned seed = 88;
        qInfo("seed %u", seed);
        std::seed_seq seeds{seed};
        std::mt19937 random(seeds);
        for (int round = 0; round < 20; ++round) {
            QByteArray file(20'000, '\0');
            for (char& byte : file)
                byte = static_cast<char>(random());
            QVERIFY(readingOf(file, {}).refusal().contains(u"binary"));
        }
    }

    void aTableThatResemblesSuchAFileIsImported_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QByteArray>("wanted");
        const auto add = [](const char* name, const QByteArray& file, const QByteArray& wanted) {
            QTest::newRow(name) << file << wanted;
        };
        const QByteArray zeros(70'000, '\0');
        add("a command as key", "SET\ta b\nDEL\tc\n", "SET=a b|DEL=c|");
        add("a signature as key", "REDIS0010\tredis-ver\n", "REDIS0010=redis-ver|");
        add("a signature and bytes", "REDIS0010,\xfa\0\n"_ba, "REDIS0010=\xfa\0|"_ba);
        add("RESP as keys", "*3,a\r\n$3,b\r\n", "*3=a|$3=b|");
        add("commands as keys", "SET MENU A,12\nSET MENU B,14", "SET MENU A=12|SET MENU B=14|");
        add("apostrophes", "set men's hats,kid's\n", "set men's hats=kid's|");
        add("commands in a cell", "SET A 1,\"x\nSET b 2\nSET c 3\"\n", "SET A 1=x\nSET b 2\nSET c 3|");
        add("a manifest as key", "file a seq 1 type b\tx\n", "file a seq 1 type b=x|");
        add("binary cells", "\0\1,\"\2\n\3\"\n\4,\5\n"_ba, "\0\1=\2\n\3|\4=\5|"_ba);
        add("a long binary cell", "k\t" + zeros + '\n', "k=" + zeros + '|');
    }

    void aTableThatResemblesSuchAFileIsImported()
    {
        QFETCH(QByteArray, file);
        QFETCH(QByteArray, wanted);
        QCOMPARE(readingOf(file, {.fileName = file.contains('\t') ? u"a.tsv"_s : u"a.csv"_s,
                                  .encoding = u"bytes"_s,
                                  .hasHeader = false})
                     .records,
                 wanted);
    }

    void aNamedFormatOverrulesTheRecognition()
    {
        QCOMPARE(readingOf("SET a 1,2\nDEL b\n", {.format = RecordFormat::Csv}).records, "SET a 1=2|?");
    }

    void rowsThatMayBeCommandsAreRefusedUnlessTheNameDecides()
    {
        QVERIFY(readingOf("SET a 1,2\n", {.fileName = u"a.txt"_s}).refusal().contains(u"commands"));
        QCOMPARE(readingOf("SET a 1,2\n", {.fileName = u"a.csv"_s}).records, "SET a 1=2|");
    }

    void aDumpOfRedisKeepsTypesAndTtls_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QByteArray>("wanted");
        const auto add = [](const char* name, const QByteArray& file, const QByteArray& wanted) {
            QTest::newRow(name) << file << wanted;
        };
        add("map",
            R"({"a":{"type":"string","value":"x","ttl":50},"s":{"type":"set","value":["b","a","b"]},
                "h":{"type":"hash","value":{"n":"3"},"ttl":9.5}})",
            R"(a=x@50|s:set=["a","b"]|h:map={"n":"3"}@10|)");
        add("keys named as fields",
            R"({"key":{"type":"string","value":""},"type":{"type":"string","value":"y"}})", "key=|type=y|");
        add("lines with databases",
            R"({"db":0,"key":"a","ttl":-1,"type":"string","value":"x","size":1})"
            "\n"
            R"({"db":3,"key":"a","ttl":7,"type":"set","value":["m"],"size":1})"
            "\n"
            R"({"db":16,"key":"a","ttl":7,"type":"string","value":"x"})",
            R"(a=x|redis-db/3/a:set=["m"]@7|?)");
        add("array", R"([{"key":"h","type":"HASH","ttl":-1,"value":{"f":"v"}}])", R"(h:map={"f":"v"}|)");
        add("fields named by type",
            R"([{"key":"h","type":"hash","hash":{"f":"v"}},{"key":"s","type":"set","members":["m"]}])",
            R"(h:map={"f":"v"}|s:set=["m"]|)");
        add("expired",
            R"({"a":{"type":"string","value":"x","ttl":60,"expireat":1500000000.5},
                "b":{"type":"string","value":"x","ttl":1500000000000},"c":{"type":"string","value":"x","ttl":0},
                "d":{"type":"string","value":"x","expiration":"2020-01-01T00:00:00.18+08:00"},
                "e":{"type":"string","value":null,"ttl":-2},"f":{"type":"set","value":[]}})",
            "");
        add("bad entries",
            R"({"a":{"type":"set","value":"x"},"b":{"type":"hash","value":{"f":[]}},"c":{"value":"x"},
                "d":{"type":"string"},"e":{"type":"string","value":"x","ttl":1500000000},"f":7,
                "g":{"type":"string","value":"x"}})",
            QByteArray(6, '?') + "g=x|");
    }

    void aDumpOfRedisKeepsTypesAndTtls()
    {
        QFETCH(QByteArray, file);
        QFETCH(QByteArray, wanted);
        const Reading reading = readingOf(file, redisJson);
        QCOMPARE(reading.refusal(), QString());
        QCOMPARE(reading.records, wanted);
        QCOMPARE(readingOf(file, {}).refusal(), u"The file looks like a dump of Redis."_s);
    }

    void aMomentInADumpBecomesTheTimeLeft()
    {
        const QByteArray moment = QByteArray::number(QDateTime::currentMSecsSinceEpoch() + 1'000'000);
        const QByteArray file = R"({"key":"a","type":"string","value":"x","ttl":)" + moment + '}';
        const int left = readingOf(file, redisJson).records.mid(4).chopped(1).toInt();
        QVERIFY(left > 900 && left <= 1000);
        QCOMPARE(readingOf(file, {.format = RecordFormat::RedisJson, .ttl = u"none"_s}).records, "a=x|");
    }

    void siblingsExpireAsSingleValuesDo()
    {
        const QByteArray siblings =
            R"({"key":"a","values":[{"value":"v","ttl_s":9,"expires_ms":1500000000000}]})";
        QCOMPARE(readingOf(siblings, {}).records, "");
        QCOMPARE(readingOf(siblings, {.ttl = u"ttl_s"_s}).records, "a=v@9|");
        QCOMPARE(readingOf(siblings, {.ttl = u"none"_s}).records, "a=v|");
    }

    void whatADumpLosesIsNamed()
    {
        const Reading reading = readingOf(
            R"({"q":{"type":"list","value":["x"]},"r":{"type":"list","value":["x"]},
                "z":{"type":"zset","value":[[1,"a"]]},"b":{"type":"string","value":"\ufffd"}})",
            redisJson);
        QCOMPARE(reading.records, "");
        const ReadOptions asItIs{.format = RecordFormat::RedisJson, .encoding = u"utf-8"_s};
        QCOMPARE(readingOf(R"({"b":{"type":"string","value":"\ufffd"}})", asItIs).records, "b=\xef\xbf\xbd|");
        QCOMPARE(reading.findings.expired, 0);
        const QStringList warnings = reading.findings.warnings();
        QCOMPARE(warnings.value(1), uR"(Lists are left out: "q" and 1 more.)"_s);
        QCOMPARE(warnings.value(2), uR"(Sorted sets are left out: "z".)"_s);
        QVERIFY(warnings.value(0).contains(u"U+FFFD"));
        const QByteArray fieldTtls =
            R"([{"key":"h","type":"hash","hash":{"otp":"1"},"expire":{"otp":1700000000000}}])";
        QVERIFY(reading.findings.isIncomplete && readingOf(fieldTtls, redisJson).findings.isIncomplete);
        QCOMPARE(readingOf(fieldTtls, redisJson).records, "");
        QCOMPARE(readingOf(fieldTtls, {.format = RecordFormat::RedisJson, .ttl = u"none"_s}).records,
                 R"(h:map={"otp":"1"}|)");
    }

    void aDumpWithoutTypesPointsToItsRdbFile()
    {
        for (const char* file : {"[{\r\n\"a\":\"x\",\r\n\"s\":[\"m\"]}]", "[{\n    \"a\":\"x\"\n}]\n"}) {
            QVERIFY(readingOf(file, redisJson).refusal().contains(u"RDB"));
            QVERIFY(readingOf(file, {}).refusal().contains(u"RDB"));
        }
    }

    void aDumpOfRedisCannotBeExported() { QVERIFY(!ExportForm::of(u"a.json"_s, RecordFormat::RedisJson)); }

    void leasesAndACutExportOfEtcdMakeTheImportIncomplete()
    {
        const auto warningsOf = [](const QByteArray& lease, const QByteArray& more) -> QString {
            const QByteArray file = R"({"kvs": [{"key": "YQ==", "mod_revision": 2, "lease": )" + lease +
                                    R"(}], "more" : )" + more + R"(, "count": 3})";
            const Reading reading = readingOf(file, {.base64 = Base64Parts::Both});
            return QString::fromUtf8(reading.records) +
                   (reading.findings.isIncomplete ? reading.findings.warnings().join(u'\n') : QString());
        };
        QCOMPARE(warningsOf("0", "false"), u"a=|"_s);
        QVERIFY(warningsOf("7587900040391417862", "false").startsWith(u"Keys with a lease"));
        QVERIFY(warningsOf("0", "true").contains(u"was cut"));
    }

    void wholeNumbersBecomeCounters_data()
    {
        QTest::addColumn<QByteArray>("cell");
        QTest::addColumn<QByteArray>("wanted");
        const std::pair<QByteArray, QByteArray> numbers[] = {
            {"17", "17"}, {" +007 ", "7"}, {"-9223372036854775808", "-9223372036854775808"}};
        for (const auto& [cell, number] : numbers)
            QTest::newRow(cell.constData()) << cell << QByteArray("k:counter=" + number + "@60|");
        for (const char* cell : {"", "1.0", "\"1,000\"", "1e3", "0x10", "ten", "9223372036854775808"})
            QTest::addRow("bad %s", cell) << QByteArray(cell) << "?"_ba;
    }

    void wholeNumbersBecomeCounters()
    {
        QFETCH(QByteArray, cell);
        QFETCH(QByteArray, wanted);
        const ReadOptions options{.fileName = u"a.csv"_s, .asCounters = true};
        QCOMPARE(readingOf("key,ttl,value\nk,60," + cell + '\n', options).records, wanted);
    }

    void optionsThatContradictEachOtherAreRefused()
    {
        QVERIFY(readingOf("a,1\n", {.rowAsJson = true, .asCounters = true}).findings.refusal);
        QVERIFY(readingOf("{}", {.format = RecordFormat::RedisJson, .key = u"id"_s}).findings.refusal);
    }
};

QTEST_GUILESS_MAIN(OtherStoresTest)
#include "other_stores_test.moc"
