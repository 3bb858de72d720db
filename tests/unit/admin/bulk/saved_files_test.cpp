// SPDX-License-Identifier: GPL-3.0-or-later
// Files as people and spreadsheets save them, and exports of any bytes.
#include "nodecore/admin/bulk/files/record_writer.h"

#include <QDateTime>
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

// Returns "key=value|...", with "?" for a bad line, and at the end the option that a refusal names after "!".
QByteArray imported(const QByteArray& file, const ReadOptions& options, qsizetype piece = 7)
{
    RecordReader reader(options);
    QByteArray all;
    for (qsizetype at = 0; at < file.size() + piece; at += piece) {
        at < file.size() ? reader.feed(file.mid(at, piece)) : reader.end();
        while (const auto record = reader.next())
            all += *record ? shownRecord(**record) : "?";
    }
    const auto firstWord = [](const QString& text) { return text.section(u' ', 0, 0).remove(u',').toUtf8(); };
    if (const auto& refusal = reader.findings().refusal)
        return all + '!' + firstWord(refusal->option);
    return all;
}

struct SavedFile {
    const char* name;
    const char* content;
    const char* wanted;
    ReadOptions options = {};
};

void checkAll(std::initializer_list<SavedFile> files)
{
    for (const SavedFile& file : files) {
        ReadOptions options = file.options;
        options.fileName = QLatin1StringView(file.name);
        QCOMPARE(imported(file.content, options), file.wanted);
    }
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
                            const bool isKnown =
                                encoding == Utf8 ||
                                (encoding != Latin1 && mark == QStringConverter::Flag::WriteBom);
                            const QString name = QLatin1StringView(encode.name());
                            QCOMPARE(imported(file, {.fileName = u"a.txt"_s,
                                                     .encoding = isKnown ? QString() : name}) +
                                         file,
                                     "P-1=Säge|P-2=3/4\", brass|" + file);
                            QCOMPARE(imported(file, {.fileName = u"a.txt"_s}).contains('!'), !isKnown);
                        }
                    }
                }
            }
        }
    }

    void aFileIsReadAsMeantOrRefused()
    {
        checkAll({
            {".csv", "P-1;4,20\nP-2;19,95\n", "P-1=4,20|P-2=19,95|"},
            {".csv", "Prices, March\nP-1;4,20\nP-2;5,10\n", "?P-1=4,20|P-2=5,10|"},
            {".tsv", "a\t x\nb\t y\n\x1a", "a= x|b= y|"},
            {".csv", "a,x;y\nb,z;w\n", "a=x;y|b=z;w|"},
            {".csv", "a;x,y\nb;z,w\n", "!--separator"},
            {".csv", "tenant|1,20\ntenant|2,35\n", "!--separator"},
            {".csv", "t;1,\"4,20\"\n", "t;1=4,20|"},
            {".csv", "sku|price\nP-1|4,20\nP-2|5,10\n", "P-1=4,20|P-2=5,10|"},
            {".csv", "a;x,y,z\nb;z,w,v\n", "!--separator"},
            {".csv", "k1,value\nk2,a\rb\n", "k1=value|k2=a\rb|"},
            {".csv", "value,ttl,key\nv,60,k\n", "k=v@60|"},
            {".csv", "a,1,x\nb,2,y\n", "!--key-column"},
            {".csv", "k,\xff\x01\xe4\n", "!--encoding"},
            {".csv", "k,\xff\x01\xe4\n", "k=\xff\x01\xe4|", {.encoding = u"bytes"_s}},
            {".csv", "k,5 \x80\n", "!--encoding"},
            {".csv", "k,\xcc\xee\xf1\xea\xe2\xe0\n", "!--encoding"},
            {".csv", "BZh91AY&SY,x\n", "!"},
            {".tsv", "a\t\"x\"\nb\t{\"c\":1}\n", "!--header"},
            {".tsv", "a\t\"x, y\"\n", "!--quotes"},
            {".tsv", "a\t\"x\ny\nz\t\"\"w\"\" v\nu\"\"t\ts\"\nb\tc\n", "a=x\ny\nz\t\"w\" v\nu\"t\ts|b=c|"},
            {".json", R"([{"Key": 1, "value": {"b": 12345678901234567890, "a": " "}}])",
             R"(1={"b":12345678901234567890,"a":" "}|)"},
            {".json", R"({"a": 4.20, "b": null, "c": "\n"})", "a=4.20|?c=\n|"},
            {".json", R"({"Count": 1, "Items": [{"id": {"S": "a"}, "n": {"N": "1"}}]})",
             R"(a={"id":"a","n":1}|)"},
            {".json", R"({"Item": {"key": {"S": "a"}, "value": {"B": "/w=="}}})", "a=\xff|"},
            {".json", R"([["a", 1], ["b")", "a=1|!"},
            {".csv", "key, value\na, 1\nb,\"2, 3\"\n", "a=1|b=2, 3|"},
            {".csv", "key,value\r\r\na,1\r\r\nb,\"2\"\r\r\n", "a=1|b=2|"},
            {".jsonl", R"({"key": "a", "value": "v", "ttl": 600})", "a=v@600|"},
            {".jsonl", R"({"key": "a", "value": "v", "expires_ms": 1500000000000})", ""},
        });
    }

    void aFirstRowIsAHeaderOnlyOnClearEvidence()
    {
        checkAll({
            {".csv", "title,Title\nsave,Save\n\nname,Product\n", "!--header"},
            {".csv", "proxy,\nsuffix,\nlabel,Name\ncolor,red\n", "proxy=|suffix=|label=Name|color=red|"},
            {".csv", "proxy,\ntheme,dark\nport,80\nretries,3\n", "!--skip-lines"},
            {".csv", "id,name\n", "!--header"},
            {".csv", "name,Ann\nage,30\n", "!--header"},
            {".csv", "town,people\nOslo,7\nRome,28\n", "!--header"},
            {".csv", "town,people\nOslo,7\nRome,28\n", "Oslo=7|Rome=28|", {.hasHeader = true}},
            {".csv", "status,ok\nuser:1,1\nuser:2,2\n", "!--header"},
            {".csv", "price,prix\nline1,Ligne 1\n", "!--header"},
            {".csv", "name,data\nprice,4\ncount,2\n", "!--header"},
            {".csv", "sku,price\nP-1,4\n", "P-1=4|"},
            {".csv", "sku,price\n,EUR\nP-1,4\nP-2,\n", "?P-1=4|P-2=|"},
            {".csv", "id,score\n1,10\n2,20\n", "1=10|2=20|"},
            {".csv", "name,value\ntheme,dark\n", "theme=dark|"},
            {".csv", "name,city\nAnn,Oslo\n", "Ann=Oslo|"},
            {".csv", "Schlüssel;Wert\nfarbe;rot\n", "farbe=rot|"},
        });
    }

    void theKeysAreWhereTheNamesSay()
    {
        checkAll({
            {".csv", "price,sku\n4.20,P-1\n", "P-1=4.20|"},
            {".csv", "price,sku\n4.20,P-1\n", "4.20=P-1|", {.hasHeader = true, .isPlain = true}},
            {".csv", "Preis;Artikel\n4,20;Tee\n", "Tee=4,20|"},
            {".csv", "price,sku,name\n4,P-1,tea\n", "P-1=tea|", {.value = u"name"_s}},
            {".tsv", "description\tcode\ngreen tea\tA-17\n", "!--key-column"},
            {".csv", "email,id\na@b,1\n", "!--key-column"},
            {".csv", "city,user_id\nOslo,1\nOslo,2\n", "!--key-column"},
            {".json", R"([{"email": "a@b", "user_id": 7}])", "!--key-column"},
            {".json", R"([{"price": 4, "sku": "a"}, {"sku": "b", "price": 7}, {"sku": "c", "prize": 1}])",
             "a=4|b=7|?"},
            {".json", R"([{"host": "a", "port": 80, "ttl": 5}])", "a=80@5|"},
            {".json", R"([{"host": "a", "port": 80}])", "80=a|", {.key = u"port"_s}},
            {".json", R"([{"host": "a", "expires": 1}, {"expires": 2, "host": "b"}])", "a=1|b=2|"},
            {".json", R"([{"key": "a", "content_type": "text/plain"}])", "?"},
            {".json", R"([{"value": 1, "name": "a"}])", "a=1|"},
            {".json", R"([{"key": "a", "ttl_s": 5}, {"key": "b", "valeu": 1}])", "??"},
        });
    }

    void anExpiryHasTheUnitOfItsName()
    {
        const std::tuple<const char*, const char*, const char*> columns[] = {
            {"ttl_days", "30", "k=v@2592000|"},
            {"TTL (h)", "1.1", "k=v@3960|"},
            {"expiresInMinutes", "2", "k=v@120|"},
            {"expiry_days", "1", "k=v@86400|"},
            {"weeks_to_live", "1", "k=v@604800|"},
            {"lifetime_ms", "1500", "k=v@2|"},
            {"durationms", "1500", "k=v@2|"},
            {"min_ttl", "5", "k=v@5|"},
            {"terms", "5", "k=v@5|"},
            {"ttl_days", "90s", "k=v@90|"},
            {"ttl_days", "1900000000", "?"},
            {"ttl_months", "1.5", "?"},
            {"expiry_month", "5", "?"}};
        for (const auto& [name, text, wanted] : columns) {
            const QByteArray file = "key,value,"_ba + name + "\nk,v," + text;
            QCOMPARE(imported(file, {.ttl = QLatin1StringView(name)}) + name, QByteArray(wanted) + name);
        }
        checkAll({{".csv", "key,value,ttl_hours\nk,v,2\n", "k=v@7200|"},
                  {".csv", "key,value,expiry_month\nk,v,2\n", "k=v|"}});
    }

    void base64IsPointedOutAndDecodedOnRequest()
    {
        using enum Base64Parts;
        const char* const consul = R"([{"key": "a", "flags": 0, "value": "NTQzMg=="}])";
        const char* const etcd =
            R"({"header": {}, "kvs": [{"key": "YQ==", "mod_revision": 2, "value": "/w=="},
            {"key": "Yg==", "mod_revision": 3}], "count": 2})";
        checkAll({
            {".json", consul, "!--base64"},
            {".json", consul, "a=NTQzMg==|", {.base64 = None}},
            {".json", consul, "a=5432|", {.base64 = Values}},
            {".json", R"([{"Key": "a/", "Flags": 0, "Value": null}])", "a/=|", {.base64 = Values}},
            {".json", etcd, "!--base64"},
            {".json", etcd, "!--base64", {.format = RecordFormat::Json}},
            {".json", etcd, "a=\xff|b=|", {.base64 = Both}},
            {".csv", "YQ==,1\n?,2\n", "a=1|?", {.base64 = Keys}},
        });
    }

    void theLinesOfALongFirstCellDecideNoSeparator()
    {
        const QByteArray cell = QByteArray("x\ty\n").repeated(17'500);
        const QByteArray file = "a,\"" + cell + "\"\nb,c\n";
        QCOMPARE(imported(file, {.fileName = u"a.csv"_s}), "a=" + cell + "|b=c|");
    }

    void aLateLineThatIsNotUtf8IsRefused()
    {
        QVERIFY(imported("k0,café\n" + QByteArray("k1,v\n").repeated(20'000) + "k2,caf\xe9\n", {}, 4096)
                    .endsWith("!--encoding"));
    }

    void anExportedValueKeepsItsMomentOfExpiry()
    {
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        const auto reimported = [](std::initializer_list<qint64> ends) {
            Record record{.key = "k", .values = {}};
            for (const qint64 end : ends)
                record.append({.bytes = "v", .ttl = std::chrono::seconds(5), .expiresMs = end});
            return imported(formatRecord(RecordFormat::JsonLines, record).value(), {});
        };
        QCOMPARE(reimported({now - 1}), "");
        QCOMPARE(reimported({now - 1, now - 2}), "");
        QVERIFY(reimported({now + 9'999'000}).startsWith("k=v@9"));
        QVERIFY(reimported({now - 1, now + 9'999'000}).startsWith("k=v@9"));
    }

    void noCellOfAnExportIsAFormula()
    {
        for (const QString& name : {u"a.csv"_s, u"a.tsv"_s}) {
            RecordWriter writer(*ExportForm::of(name, {}), [](const QByteArray&) { return Result<void>(); });
            for (const char* cell : {"=1+1", "+A1", "-2+3", "@SUM(A1)", " =1"})
                QVERIFY2(!writer.write({"k1", {cell}}) && !writer.write({cell, {"v"}}), cell);
            for (const char* cell : {"-2", "+1.5", "a=b"})
                QVERIFY2(writer.write({"k1", {cell}}), cell);
        }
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
                    QVERIFY(!name.contains(u"json"));
            }
            QVERIFY(writer.finish());
            const QByteArray read = imported(file, {.fileName = name}, 4096);
            QVERIFY2(read == wanted, name.toUtf8() + ' ' + wanted.right(80).toPercentEncoding());
        }
    }
};

QTEST_GUILESS_MAIN(SavedFilesTest)
#include "saved_files_test.moc"
