// SPDX-License-Identifier: GPL-3.0-or-later
// Files as people and spreadsheets save them, and exports of any bytes.
#include "nodecore/admin/bulk/files/record_writer.h"

#include <QStringEncoder>
#include <QTest>

#include <random>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

QByteArray shownRecord(const Record& record)
{
    const QByteArray ttl = record.ttls.isEmpty() ? "" : '@' + QByteArray::number(record.ttlOf(0).count());
    return record.key + '=' + record.values.join('&') + ttl + '|';
}

// Returns "key=value|...", with "?" for a bad line, and at the end the option that a refusal names.
QByteArray imported(const QByteArray& file, const ReadOptions& options, qsizetype piece = 7)
{
    RecordReader reader(options);
    QByteArray all;
    for (qsizetype at = 0; at < file.size() + piece; at += piece) {
        at < file.size() ? reader.feed(file.mid(at, piece)) : reader.end();
        while (const auto record = reader.next())
            all += *record ? shownRecord(**record) : "?";
    }
    const auto& refusal = reader.findings().refusal;
    return refusal ? all + '!' + refusal->option.section(u' ', 0, 0).remove(u',').toUtf8() : all;
}

} // namespace

class SavedFilesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyWayToSaveATableGivesTheSameRecords()
    {
        using enum QStringConverter::Encoding;
        for (const char* top :
             {"", "Key#Value \n", "sep=#\n", "Stock#\n#\nkey#value\n", "Stock\n\nsku#title\n"}) {
            for (const QChar separator : u",;\t"_s) {
                for (const QString& end : {u"\n"_s, u"\r\n"_s, u"\r"_s}) {
                    QString text = QLatin1StringView(top) + u"P-1#Säge\nP-2#\"3/4\"\", brass\"\n#\n"_s;
                    text.replace(u'#', separator).replace(u'\n', end);
                    for (const auto encoding : {Utf8, Latin1, Utf16LE, Utf16BE}) {
                        for (const auto mark :
                             {QStringConverter::Flag::Default, QStringConverter::Flag::WriteBom}) {
                            QStringEncoder encode(encoding, mark);
                            const QByteArray file = encode(text);
                            QCOMPARE(imported(file, {.fileName = u"a.txt"_s}) + file,
                                     "P-1=Säge|P-2=3/4\", brass|" + file);
                        }
                    }
                }
            }
        }
    }

    void aFileIsReadAsMeantOrRefused()
    {
        const std::tuple<const char*, const char*, const char*> files[] = {
            {".csv", "P-1;4,20\nP-2;19,95\n", "P-1=4,20|P-2=19,95|"},
            {".csv", "Prices, March\nP-1;4,20\nP-2;5,10\n", "?P-1=4,20|P-2=5,10|"},
            {".csv", "title,Title\nsave,Save\n\nname,Product\n", "title=Title|save=Save|name=Product|"},
            {".csv", "proxy,\nsuffix,\nlabel,Name\ncolor,red\n", "!--header"},
            {".csv", "id,name\n", "!--header"},
            {".tsv", "a\t x\nb\t y\n\x1a", "a= x|b= y|"},
            {".csv", "a,x;y\nb,z;w\n", "a=x;y|b=z;w|"},
            {".csv", "a;x,y\nb;z,w\n", "!--separator"},
            {".csv", "k1,value\nk2,a\rb\n", "k1=value|k2=a\rb|"},
            {".csv", "name,Ann\nage,30\n", "name=Ann|age=30|"},
            {".csv", "town,people\nOslo,7\nRome,28\n", "!--header"},
            {".csv", "value,ttl,key\nv,60,k\n", "k=v@60|"},
            {".csv", "a,1,x\nb,2,y\n", "!--key-column"},
            {".csv", "k,\xff\x01\xe4\n", "k=\xff\x01\xe4|"},
            {".csv", "k,5 \x80\n", "k=5 €|"},
            {".csv", "k,\xcc\xee\xf1\xea\xe2\xe0\n", "!--encoding"},
            {".csv", "BZh91AY&SY,x\n", "!"},
            {".tsv", "a\t\"x\"\nb\t{\"c\":1}\n", "a=\"x\"|b={\"c\":1}|"},
            {".tsv", "a\t\"x, y\"\n", "!--quotes"},
            {".tsv", "a\t\"x\ny\nz\t\"\"w\"\" v\nu\"\"t\ts\"\nb\tc\n", "a=x\ny\nz\t\"w\" v\nu\"t\ts|b=c|"},
            {".json", R"([{"Key": 1, "value": {"b": 12345678901234567890, "a": " "}}])",
             R"(1={"b":12345678901234567890,"a":" "}|)"},
            {".json", R"({"a": 4.20, "b": null, "c": "\n"})", "a=4.20|?c=\n|"},
            {".json", R"({"Count": 1, "Items": [{"id": {"S": "a"}, "n": {"N": "1"}}]})",
             R"(a={"id":"a","n":1}|)"},
            {".json", R"({"Item": {"key": {"S": "a"}, "value": {"B": "/w=="}}})", "a=\xff|"},
            {".json", R"([["a", 1], ["b")", "a=1|!"},
            {".jsonl", R"({"key": "a", "value": "v", "ttl": 600})", "a=v@600|"},
            {".jsonl", R"({"key": "a", "value": "v", "expires_ms": 1500000000000})", ""},
        };
        for (const auto& [name, file, wanted] : files)
            QCOMPARE(imported(file, {.fileName = QLatin1StringView(name)}), wanted);
    }

    void theLinesOfALongFirstCellDecideNoSeparator()
    {
        const QByteArray cell = QByteArray("x\ty\n").repeated(17'500);
        const QByteArray file = "a,\"" + cell + "\"\nb,c\n";
        QCOMPARE(imported(file, {.fileName = u"a.csv"_s}), "a=" + cell + "|b=c|");
    }

    void aLateLineRefutesAGuessedEncoding()
    {
        QVERIFY(imported("k0,caf\xe9\n" + QByteArray("k1,v\n").repeated(20'000) + "k2,café\n", {}, 4096)
                    .endsWith("!--encoding"));
    }

    void columnsAndFieldsAreChosenByName()
    {
        QCOMPARE(imported("a,Item No\n1,007\n", {.key = u"item_no+a"_s, .rowAsJson = true}),
                 R"(007:1={"a":"1","Item No":"007"}|)");
        QCOMPARE(
            imported(R"([{"a": 1, "b": [2], "expiry": "2020-01-01"}])", {.key = u"A"_s, .value = u"b"_s}),
            "1=[2]|");
    }

    void anExportOfAnyBytesIsReadBackInEveryFormat()
    {
        constexpr unsigned seed = 32;
        qInfo("seed %u", seed);
        std::mt19937 random(seed);
        const QByteArrayList parts =
            QByteArray("key|value|a|1|,|;|\t|\"|\"\"|\n|\r| "
                       "|sep=|=|{|[|ä|\xe4|\xff\xfe|\xef\xbb\xbf|_x0041_|<|\x1f\x8b\x08|PK\x03\x04")
                .split('|');
        const auto bytes = [&] {
            QByteArray made;
            for (auto left = 1 + random() % 3; left > 0; --left)
                made += random() % 8 == 0 ? QByteArray(1, static_cast<char>(random()))
                                          : parts[random() % parts.size()];
            return made;
        };
        const QStringList names = u"a.csv a.tsv a.csv.gz a.tsv.gz a.jsonl a.json a.xlsx"_s.split(u' ');
        for (int round = 0; round < 2100; ++round) {
            const QString& name = names[round % names.size()];
            QByteArray file;
            QByteArray wanted;
            RecordWriter writer(
                *ExportForm::of(name, name == u"a.json" ? std::optional(RecordFormat::Json) : std::nullopt),
                [&](const QByteArray& piece) {
                    file += piece;
                    return Result<void>();
                });
            const int ordinary = round % 10 == 0 ? 80 : 0; // the odd records then lie beyond the first sample
            for (int left = ordinary + 1 + round % 4, row = 0; left > 0; --left) {
                const Record record =
                    row++ < ordinary ? Record{"k1", {QByteArray(1000, 'v')}} : Record{bytes(), {bytes()}};
                if (writer.write(record))
                    wanted += shownRecord(record);
                else
                    QVERIFY(name.contains(u"tsv") || name.contains(u"xlsx"));
            }
            QVERIFY(writer.finish());
            QVERIFY2(imported(file, {.fileName = name}, 4096) == wanted,
                     name.toUtf8() + ' ' + wanted.right(80).toPercentEncoding());
        }
    }
};

QTEST_GUILESS_MAIN(SavedFilesTest)
#include "saved_files_test.moc"
