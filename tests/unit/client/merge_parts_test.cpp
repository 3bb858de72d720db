// SPDX-License-Identifier: GPL-3.0-or-later
// Cutting versions into fields or lines, and joining what was chosen.
#include "nodecore/admin/bulk/merge_rule.h"
#include "nodecore/base/json_tokens.h"
#include "nodecore/client/merge/json_merge.h"
#include "nodecore/client/merge/line_merge.h"

#include <QMap>
#include <QRandomGenerator>
#include <QTest>

#include <algorithm>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// The model of a JSON object, which needs no parser: the text of each value by its path. An object is "{}".
using Document = QMap<QByteArrayList, QByteArray>;

bool isWithin(const QByteArrayList& path, const QByteArrayList& outer)
{
    return path.mid(0, outer.size()) == outer;
}

void removeField(Document& document, const QByteArrayList& field)
{
    document.removeIf([&](Document::iterator each) { return isWithin(each.key(), field); });
}

QByteArray jsonOf(const Document& document, const QByteArray& blank = {}, const QByteArrayList& path = {})
{
    if (document.value(path) != "{}")
        return document.value(path);
    QByteArrayList members;
    for (const QByteArrayList& inner : document.keys()) {
        if (inner.size() == path.size() + 1 && isWithin(inner, path))
            members += blank + inner.last() + ':' + blank + jsonOf(document, blank, inner);
    }
    return '{' + members.join(',') + '}';
}

// Reads compact JSON that consists of the given tokens, so a number with other digits is a failure.
struct Tokens {
    QByteArrayList names{"\"a\"", "\"b\"", "\"a.b\"", "\"\"", "\"{\\\",:\"", "\"é\""};
    QByteArrayList values{"12345678901234567890",
                          "12345678901234567891",
                          "1.10",
                          "1.1",
                          "1e2",
                          "-0.0",
                          "null",
                          "\"x, }\\\\\"",
                          "[0.10,2]",
                          "[2,0.10]",
                          "[2,9007199254740993.0]"};

    static QByteArray take(QByteArray& json, const QByteArrayList& tokens)
    {
        for (const QByteArray& token : tokens) {
            if (json.startsWith(token)) {
                json.remove(0, token.size());
                return token;
            }
        }
        qFatal("No version has this: %s", json.constData());
    }

    Document read(QByteArray& json, const QByteArrayList& path = {}) const
    {
        const QByteArray first = take(json, values + QByteArrayList{"{}", "{"});
        Document document{{path, first == "{" ? "{}" : first}};
        for (bool hasMore = first == "{"; hasMore; hasMore = take(json, {",", "}"}) == ",") {
            const QByteArray name = take(json, names);
            take(json, {":"});
            document.insert(read(json, path + QByteArrayList{name}));
        }
        return document;
    }
};

Document edited(Document document, int edits, QRandomGenerator& random)
{
    const Tokens tokens;
    const auto anyOf = [&random](const auto& list) { return list.at(random.bounded(list.size())); };
    for (; edits > 0; --edits) {
        const QByteArrayList field = anyOf(document.keys("{}")) << anyOf(tokens.names);
        removeField(document, field);
        if (const int dice = random.bounded(5); dice > 0)
            document.insert(field, dice < 3 ? QByteArray("{}") : anyOf(tokens.values));
    }
    return document;
}

// Returns the paths at which two documents differ.
QList<QByteArrayList> changedPaths(const Document& before, const Document& after)
{
    QList<QByteArrayList> paths = before.keys() + after.keys();
    paths.removeIf([&](const QByteArrayList& path) { return before.value(path) == after.value(path); });
    return paths;
}

// Applies the changes of all versions. Only a choice may override one.
Document expectedMerge(const Document& before, const QList<Document>& versions,
                       const QMap<QByteArrayList, int>& choices)
{
    Document merged = before;
    for (int version = 0; version < versions.size(); ++version) {
        for (const QByteArrayList& path : changedPaths(before, versions.at(version))) {
            const auto overrides = [&](const QByteArrayList& field) {
                return isWithin(path, field) && choices.value(field) != version;
            };
            if (std::ranges::any_of(choices.keys(), overrides))
                continue;
            const QByteArray value = versions.at(version).value(path);
            const bool isFree = merged.value(path) == before.value(path) || merged.value(path) == value;
            merged.insert(path, isFree ? value : "a clash that nobody was asked about");
        }
    }
    merged.removeIf([](Document::iterator each) { return each.value().isEmpty(); });
    return merged;
}

bool isTrueClash(const QByteArrayList& field, const Document& before, const QList<Document>& versions)
{
    QSet<QByteArray> changes;
    for (const Document& version : versions)
        changes += jsonOf(version, {}, field);
    changes -= jsonOf(before, {}, field);
    return changes.size() > 1 &&
           !std::ranges::all_of(changes, [](const QByteArray& json) { return json.startsWith('{'); });
}

PartContent ancestorOf(const QByteArray& text)
{
    return text.isEmpty() ? PartContent() : text;
}

// values: the origin, the fork, two siblings that had read the fork, and one that had read only the origin.
QByteArray unionAfterFork(const QByteArrayList& values)
{
    const QStringList dots{u"o:1"_s, u"o:2"_s, u"a:1"_s, u"b:1"_s, u"c:1"_s};
    const QList<quint64> read{0, 1, 2, 2, 1};
    QList<ClientVersion> history(values.size());
    QList<ClientSibling> siblings(values.size());
    for (int at = 0; at < values.size(); ++at) {
        siblings[at].dot = history[at].dot = dots.at(at);
        siblings[at].value = history[at].value = values.at(at);
        siblings[at].writtenMs = -at; // the rule sorts them
        history[at].seen.emplace().insert(u"o"_s, read.at(at));
    }
    history[0].supersededMs = history[1].supersededMs = 1;
    const Result<Resolution> united = applyMergeRule({}, siblings.mid(2), history, {});
    return united ? united->value->bytes : united.error().message.toUtf8();
}

// {2, 0, 1} gives the lines 0, 0 and 2.
QByteArray runsOfLines(const QList<int>& lengths)
{
    QByteArray text;
    for (int run = 0; run < lengths.size(); ++run)
        text += (QByteArray::number(run) + '\n').repeated(lengths.at(run));
    return text;
}

} // namespace

class MergePartsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void randomJsonLosesNoChangeWithoutAChoiceAndNoDigit()
    {
        qsizetype clashes = 0;
        for (quint32 seed = 1; seed <= 1000; ++seed) {
            QRandomGenerator random(seed);
            const Document empty{{QByteArrayList(), "{}"}};
            const Document origin = edited(empty, random.bounded(12), random);
            const bool isOriginKnown = seed % 4 != 0;
            const Document& before = isOriginKnown ? origin : empty;
            QList<Document> versions;
            QByteArrayList texts;
            for (int count = random.bounded(2, 5); count > 0; --count) {
                versions += edited(origin, random.bounded(6), random);
                texts += jsonOf(versions.last(), count % 2 == 0 ? "" : "\n ");
            }
            const QByteArray story =
                "seed " + QByteArray::number(seed) + ": " + jsonOf(before) + " → " + texts.join(" | ");

            const QList<MergePart> parts =
                splitJson(isOriginKnown ? jsonOf(origin) : PartContent(), texts).parts;
            QMap<QByteArrayList, int> choices;
            QList<PartContent> contents;
            for (const MergePart& part : parts) {
                contents += part.proposal;
                if (part.state != MergePart::State::Clash)
                    continue;
                QVERIFY2(isTrueClash(part.path, before, versions), story.constData());
                choices[part.path] = random.bounded(static_cast<int>(versions.size()));
                contents.last() = part.versions.at(choices[part.path]);
            }
            QByteArray merged = joinJson(parts, contents);
            QVERIFY2(Tokens().read(merged) == expectedMerge(before, versions, choices) && merged.isEmpty(),
                     story.constData());
            clashes += choices.size();
        }
        QVERIFY(clashes > 100);
    }

    void jsonIsMerged_data();
    void jsonIsMerged()
    {
        QFETCH(QByteArray, ancestor);
        QFETCH(QByteArray, a);
        QFETCH(QByteArray, b);
        const JsonMerge merge = mergeJson(ancestorOf(ancestor), {a, b});
        QTEST(merge.json, "merged");
        QTEST(merge.clashes, "clashes");
    }

    void aUnionLosesNoRevert()
    {
        QCOMPARE(unionAfterFork({"{}", "{\"tea\":1}", "{}", "{\"tea\":1,\"jam\":1}", "{\"milk\":2}"}),
                 "the siblings disagree on tea");
        QCOMPARE(unionAfterFork({"{}", "{\"tea\":1}", "{}", "{\"jam\":1}", "{\"milk\":2}"}),
                 "{\"milk\":2,\"jam\":1}");
        QCOMPARE(unionAfterFork({"[1]", "[1,2]", "[1,3]", "[1,2,4]", "[5]"}),
                 "the siblings disagree on the whole value");
        QCOMPARE(unionAfterFork({"[1]", "[1,2]", "[1,2,3]", "[1,2,4]", "[5]"}), "[5,2,4,3]");
    }

    void aUnionDoublesNoItemOfAFork()
    {
        QCOMPARE(unionAfterFork({"[]", "[[\"tea\",1]]", "[[\"tea\",2]]", "[[\"tea\",3]]", "[[0]]"}),
                 "the siblings disagree on the whole value");
    }

    void aRemovalAmongManyEditedItemsIsNotUndone()
    {
        QByteArrayList before;
        for (int item = 0; item < 120; ++item)
            before += "{\"n\":" + QByteArray::number(item) + '}';
        const QByteArray edited = before.join(',').replace('}', ",\"new\":1}") + ",{}";
        const QByteArray ancestor = '[' + before.join(',') + ']';
        before.removeAt(5);
        QCOMPARE(mergeJson(ancestor, {'[' + edited + ']', '[' + before.join(',') + ']'}).clashes.size(), 1);
    }

    void aUnionReachesAnyDepth()
    {
        const auto deep = [](const QByteArray& members) -> QByteArray {
            return QByteArray("{\"o\":").repeated(1000) + '{' + members + QByteArray(1001, '}');
        };
        QCOMPARE(mergeJson({}, {deep("\"a\":1"), deep("\"b\":2")}).json, deep("\"a\":1,\"b\":2"));
    }

    void tooManyFieldsAreOneChoiceButStillUnite()
    {
        QByteArrayList versions(100, "{\"\":0");
        for (int field = 0; field < 20000; ++field)
            versions[field % 100] += ",\"" + QByteArray::number(field) + "\":1";
        for (QByteArray& version : versions)
            version += '}';
        QCOMPARE(splitJson({}, versions).parts.size(), 1);
        QCOMPARE(mergeJson({}, versions).json.count(':'), 20001);
    }

    void longTextsAreComparedToTheirEnds()
    {
        QByteArrayList texts(4); // the ancestor, two versions and their merge
        for (int line = 0; line < 30'000; ++line) {
            for (int text = 0; text < 4; ++text) {
                const bool isChanged =
                    (line % 10 == 2 && (text & 1) != 0) || (line % 10 == 7 && (text & 2) != 0);
                texts[text] += (isChanged ? "new " : "") + QByteArray::number(line) + '\n';
            }
        }
        const LineParts split = splitLines(texts[0], texts.mid(1, 2));
        QList<PartContent> proposals;
        for (const MergePart& part : split.parts)
            proposals += part.proposal;
        QVERIFY(joinLines(proposals, split.lineEnd) == texts[3]);
    }

    void theTokensOfAnyBytesAreThoseBytes()
    {
        const QByteArray bytes = "{}[],:\"\\ \na1\xff";
        for (quint32 seed = 1; seed <= 1000; ++seed) {
            QRandomGenerator random(seed);
            QByteArray text;
            while (random.bounded(12) > 0)
                text += bytes.at(random.bounded(bytes.size()));
            QByteArray joined;
            for (JsonTokens tokens(text); const std::optional<JsonToken> token = tokens.next();)
                joined += token->text;
            QCOMPARE(joined, text);
        }
    }

    void linesAreMerged_data()
    {
        QTest::addColumn<QByteArray>("ancestor"); // empty: not known
        QTest::addColumn<QByteArrayList>("versions");
        QTest::addColumn<QByteArray>("merged"); // with ? for a clash
        const auto row = [](const char* name, const QByteArray& ancestor, const QByteArrayList& versions,
                            const QByteArray& merged) {
            QTest::newRow(name) << ancestor << versions << merged;
        };
        row("each adds a line", "milk", {"milk\ntea", "jam\nmilk"}, "jam\nmilk\ntea");
        row("one takes a line out", "a\nb\nc", {"a\nc", "a\nb\nc\nd"}, "a\nc\nd");
        row("three change neighbours", "a\nb\nc\n", {"x\nb\nc\n", "a\ny\nc\n", "a\nb\nz\n"}, "x\ny\nz\n");
        row("both change a line", "a\nb\nc", {"a\nx\nc", "a\ny\nc"}, "a\n?\nc");
        row("one deletes a line that the other changes", "a\nb\nc", {"a\nc", "a\ny\nc"}, "a\n?\nc");
        row("one adds within what the other deletes", "a\nb\nc", {"c", "a\nx\nb\nc"}, "?\nc");
        row("both change it alike", "a\nb\nc", {"a\nx\nc", "a\nx\nc"}, "a\nx\nc");
        row("nothing is known of before", "", {"a\nmilk\ntea", "milk\njam"}, "a\nmilk\n?");
        row("line ends of Windows", "a\r\nb", {"x\r\nb", "a\r\nb\r\nc"}, "x\r\nb\r\nc");
        row("each removes one of two copies", "tea\nmilk\nmilk", {"jam\nmilk", "tea\nmilk"}, "?");
        row("each removes one of three copies", "t\nm\nm\nm", {"j\nm\nm", "t\nm\nm"}, "?");
        row("each removes a repeated pair", "t\na\nb\na\nb", {"j\na\nb", "t\na\nb"}, "?");
        row("both add a line beside a change", "a\nb\nc", {"a\nB\nx\nc", "a\nb\nx\nc"}, "a\n?\nc");
    }
    void linesAreMerged()
    {
        QFETCH(QByteArray, ancestor);
        QFETCH(QByteArrayList, versions);
        const LineParts split = splitLines(ancestorOf(ancestor), versions);
        QList<PartContent> contents;
        for (const MergePart& part : split.parts)
            contents += part.state == MergePart::State::Clash ? PartContent("?\n") : part.proposal;
        QTEST(joinLines(contents, split.lineEnd), "merged");
    }

    void proposalsNeitherDropNorDoubleARepeatedLine()
    {
        int merges = 0;
        for (quint32 seed = 1; seed <= 2000; ++seed) {
            QRandomGenerator random(seed);
            const int step = seed % 2 == 0 ? 1 : -1;
            QList<int> before;
            QList<int> a;
            QList<int> b;
            QList<int> expected;
            for (int run = 0; run < 6; ++run) {
                const int length = before.emplace_back(random.bounded(1, 5));
                a += length + (random.bounded(4) == 0 ? step : 0);
                b += length + (random.bounded(4) == 0 ? step : 0);
                expected += a.last() == length ? b.last() : a.last();
            }
            const LineParts split = splitLines(runsOfLines(before), {runsOfLines(a), runsOfLines(b)});
            if (std::ranges::count(split.parts, MergePart::State::Clash, &MergePart::state) > 0)
                continue;
            QList<PartContent> proposals;
            for (const MergePart& part : split.parts)
                proposals += part.proposal;
            QVERIFY2(joinLines(proposals, split.lineEnd) == runsOfLines(expected),
                     qPrintable(u"seed %1"_s.arg(seed)));
            ++merges;
        }
        QVERIFY(merges > 500);
    }

    void theLinesOfOneVersionGiveItsBytes()
    {
        const QByteArrayList pieces{"a\n", "b\n", "c\n", "é", "\n", "\r"};
        for (quint32 seed = 1; seed <= 1000; ++seed) {
            QRandomGenerator random(seed);
            QByteArrayList texts(4);
            for (int count = random.bounded(30); count > 0; --count)
                texts[random.bounded(4)] += pieces.at(random.bounded(pieces.size()));
            const PartContent ancestor = ancestorOf(texts.takeLast());
            const LineParts split = splitLines(ancestor, texts);
            QList<PartContent> contents;
            for (const MergePart& part : split.parts)
                contents += part.versions.at(seed % 3);
            QVERIFY2(joinLines(contents, split.lineEnd) == texts.at(seed % 3),
                     qPrintable(u"seed %1"_s.arg(seed)));
        }
    }
};

// Outside the class, because moc cannot read these raw strings.
void MergePartsTest::jsonIsMerged_data()
{
    QTest::addColumn<QByteArray>("ancestor"); // empty: not known
    QTest::addColumn<QByteArray>("a");
    QTest::addColumn<QByteArray>("b");
    QTest::addColumn<QByteArray>("merged");
    QTest::addColumn<QStringList>("clashes");
    const auto row = [](const char* name, const char* ancestor, const char* a, const char* b,
                        const char* merged, const QStringList& clashes = {}) {
        QTest::newRow(name) << QByteArray(ancestor) << QByteArray(a) << QByteArray(b) << QByteArray(merged)
                            << clashes;
    };
    row("different members", R"({"milk":1})", R"({"milk":1,"tea":2})", R"({"milk":2,"jam":1})",
        R"({"milk":2,"tea":2,"jam":1})");
    row("a member that one took out", R"({"milk":1,"tea":2})", R"({"tea":2})", R"({"milk":1,"tea":3})",
        R"({"tea":3})");
    row("a member that one took out and the other changed", R"({"milk":1})", R"({})", R"({"milk":2})", "",
        {QStringLiteral("milk")});
    row("both changed a member", R"({"n":{"x":1}})", R"({"n":{"x":2}})", R"({"n":{"x":3}})", "",
        {QStringLiteral("n.x")});
    row("arrays are sets", R"([1,2])", R"([2,3])", R"([1,2,4])", R"([2,3,4])");
    row("arrays with equal elements are no sets", "[5]", "[5,7]", "[5,5]", "",
        {QStringLiteral("the whole value")});
    row("plain members that replace the same one", R"(["a"])", R"(["b"])", R"(["c"])", R"(["b","c"])");
    row("ids without an ancestor", "", "[1,2]", "[1,3]", "[1,2,3]");
    row("two positions", "[59.9,10.7]", "[60.4,5.3]", "[63.4,10.4]", "", {u"the whole value"_s});
    row("two positions without an ancestor", "", R"({"a":[60.4,5],"pos":[1,2]})",
        R"({"a":[63.4,9],"pos":[3,4]})", "", {u"a"_s, u"pos"_s});
    row("a row of a table", R"(["tea",1])", R"(["tea",2])", R"(["tea",3])", "", {u"the whole value"_s});
    row("a long vector", "[0,0,0,0,0]", "[1,0,0,0,0]", "[0,0,0,2,0]", "[1,0,0,2,0]");
    row("both changed an item", R"([{"sku":"a","qty":1}])", R"([{"sku":"a","qty":2}])",
        R"([{"sku":"a","qty":3}])", "", {uR"(["a"].qty)"_s});
    row("the same without an ancestor", "", R"([{"sku":"a","qty":2}])", R"([{"sku":"a","qty":3}])", "",
        {uR"(["a"].qty)"_s});
    row("the same without an id", R"([{"qty":1}])", R"([{"qty":2}])", R"([{"qty":3}])", "", {u"[#1]"_s});
    row("the same without either", "", R"([{"a":"x","qty":2}])", R"([{"a":"x","qty":3}])", "", {u"[#1]"_s});
    row("an edit beside a replacement", R"([{"a":"milk","ok":0}])", R"([{"a":"eggs","ok":0}])",
        R"([{"a":"milk","ok":1}])", "", {u"[#1]"_s});
    row("two edits of an item without an id", R"([{"a":1,"b":1,"c":1}])", R"([{"a":2,"b":1,"c":1}])",
        R"([{"a":1,"b":3,"c":1}])", R"([{"a":2,"b":3,"c":1}])");
    row("a name before a reference", R"([{"to_id":1,"name":"a"},{"to_id":2,"name":"b"}])",
        R"([{"to_id":2,"name":"a"},{"to_id":1,"name":"b"}])",
        R"([{"to_id":1,"name":"a","n":1},{"to_id":2,"name":"b"}])",
        R"([{"to_id":2,"name":"a","n":1},{"to_id":1,"name":"b"}])");
    row("two new items with one reference", "[]", R"([{"to_id":2,"a":1}])", R"([{"to_id":2,"b":1}])", "",
        {u"[2]"_s});
    row("two new names in a sorted list", R"([{"name":"b","n":1},{"name":"m"}])",
        R"([{"name":"m"},{"name":"x","n":1}])", R"([{"name":"m"},{"name":"y","n":1}])", "", {uR"(["b"])"_s});
    row("equal new values in a vector", "[1,2,3,4,5]", "[0,2,3,4,5]", "[1,2,3,4,0]", "[0,2,3,4,0]");
    row("two first positions", "[]", "[52.5,13.4]", "[48.1,11.6]", "", {u"the whole value"_s});
    row("a day and a month swapped", "[2027,1,4]", "[2027,4,1]", "[2027,1,5]", "", {u"the whole value"_s});
    row("ids that have moved up", "[1,2]", "[2,3]", "[1,4]", "[3,4]");
    row("a name that only ends like a tuple's", "", R"({"inbox":[1,2]})", R"({"inbox":[1,3]})",
        R"({"inbox":[1,2,3]})");
    row("an escaped member", R"(["é","a/b"])", R"(["a/b"])", R"(["\u00e9","a\/b","c"])", R"(["a\/b","c"])");
    row("both renamed an item", R"([{"id":1}])", R"([{"id":2}])", R"([{"id":3}])", "", {u"[1]"_s});
    row("each added an item", R"([{"id":1}])", R"([{"id":1},{"id":2}])", R"([{"id":3},{"id":1},{"id":4}])",
        R"([{"id":3},{"id":1},{"id":2},{"id":4}])");
    row("one sorted what the other changed", R"([{"id":2},{"id":1}])", R"([{"id":1},{"id":2}])",
        R"([{"id":2,"n":1},{"id":1}])", R"([{"id":1},{"id":2,"n":1}])");
    row("two new orders", "[[1],[2],[3]]", "[[2],[1],[3]]", "[[1],[3],[2]]", "", {u"the whole value"_s});
    row("nothing is known of before", "", R"({"a":1,"b":2})", R"({"b":2,"c":3})", R"({"a":1,"b":2,"c":3})");
    row("blanks do not matter", R"({"a": 1})", "{ \"a\" : 1 }", R"({"a":1,"b":"x y"})",
        R"({"a":1,"b":"x y"})");
    row("names with commas and quotes", "", R"({"a,\"b":1})", R"({"c:d":[{"e":"}"}]})",
        R"({"a,\"b":1,"c:d":[{"e":"}"}]})");
    row("an escaped name", R"({"é":1})", R"({"\u00e9":1,"a":1})", R"({"é":2})", R"({"\u00e9":2,"a":1})");
    row("each empties half an object", R"({"o":{"a":1,"b":2}})", R"({"o":{"a":1}})", R"({"o":{"b":2}})",
        R"({"o":{}})");
}

QTEST_GUILESS_MAIN(MergePartsTest)
#include "merge_parts_test.moc"
