// SPDX-License-Identifier: GPL-3.0-or-later
// The scanner copies runs of ordinary bytes at once. Where the pieces of a file end must not matter.
#include "nodecore/admin/bulk/csv_scanner.h"

#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster;

namespace {

struct Scanned {
    qsizetype bytes = 0;
    QString problem = {};
    QByteArrayList fields = {};

    friend bool operator==(const Scanned&, const Scanned&) = default;
};

Scanned scan(const CsvDialect& dialect, const QByteArray& text, qsizetype pieceBytes)
{
    CsvScanner scanner(dialect);
    qsizetype taken = 0;
    while (taken < text.size() && !scanner.isOver())
        taken += scanner.take(text.mid(taken, pieceBytes));
    scanner.end();
    return {taken, scanner.problem(), scanner.fields()};
}

} // namespace

class CsvScannerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRecordEndsWhereItsDialectSays()
    {
        struct Case {
            CsvDialect dialect;
            QByteArray record;
            QByteArrayList fields;
        };
        for (const auto& [dialect, record, fields] :
             std::vector<Case>{{{}, "a,\"b\nc\",d\"e,,f\r\n", {"a", "b\nc", "d\"e", "", "f"}},
                               {{}, "a\rb,c\n", {"a\rb", "c"}},
                               {{.endsAtReturn = true}, "a,\"b\rc\",d\r", {"a", "b\rc", "d"}},
                               {{.hasQuotes = false}, "\"a,b\"\n", {"\"a", "b\""}},
                               {{.skipsSpaces = true}, " a,  b c, \"d,\"\n", {" a", "b c", "d,"}},
                               {{.separator = ' '}, "a,b  c\n", {"a,b", "", "c"}}}) {
            const Scanned scanned = scan(dialect, record + "g,h\n", 100);
            QCOMPARE(scanned.fields, fields);
            QCOMPARE(scanned.bytes, record.size());
        }
    }

    void aRecordReadsTheSameByteByByte()
    {
        constexpr QByteArrayView alphabet = "aaa,,,,\"\"\" \r\n";
        QRandomGenerator random(31);
        for (int round = 0; round < 20'000; ++round) {
            const CsvDialect dialect{
                .hasQuotes = round % 4 != 0, .endsAtReturn = round % 3 == 0, .skipsSpaces = round % 5 == 0};
            QByteArray text;
            while (text.size() < 24)
                text += alphabet[random.bounded(alphabet.size())];
            QVERIFY2(scan(dialect, text, text.size()) == scan(dialect, text, 1),
                     qPrintable(QStringLiteral("round %1").arg(round)));
        }
    }
};

QTEST_GUILESS_MAIN(CsvScannerTest)
#include "csv_scanner_test.moc"
