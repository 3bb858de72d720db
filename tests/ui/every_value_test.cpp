// SPDX-License-Identifier: GPL-3.0-or-later
// Every kind of value goes through every tool. It arrives whole, or the tool names what it cannot carry.
// Afterwards it takes a further write.
// A new kind or a new tool is one more row. every_value/table.h explains the columns.
//
// With RINGMASTER_OUTSIDE_TOOLS set, the test runs the tools that need the browser or Node.js instead.
#include "tests/ui/every_value/programs.h"
#include "tests/ui/every_value/web_page.h"
#include "tests/ui/every_value/window.h"

#include <QTest>

#include <vector>

using namespace ringmaster::every_value;
using enum Fact;

namespace {

// Leaves room for what the tools add, and for the rest of a web form.
constexpr int nearlyFull = ObservedCluster::maxValueBytes * 9 / 10;

// Returns the JSON of a set or a map. suffix: follows each name.
QByteArray nearlyFullOfItems(char open, const QByteArray& suffix, char close)
{
    QByteArray json(1, open);
    for (int number = 100; json.size() < nearlyFull; ++number)
        json += "\"f" + QByteArray::number(number) + '"' + suffix + ',';
    json.back() = close;
    return json;
}

// clang-format off
const std::vector<Kind> kinds{
    {.name = "text",                .writes = {{"Grüße, \"all\"\r\nof you"}}},
    {.name = "binary",              .writes = {{"\x89PNG\0\xff"_ba}}},
    {.name = "empty",               .writes = {{""}}},
    {.name = "nearly full",         .writes = {{QByteArray(nearlyFull, 'x')}}},
    {.name = "typed",               .writes = {{"p {}", "text/css; charset=utf-8"}}},
    {.name = "expiring",            .writes = {{"ann", "", 2h}}},
    {.name = "typed and expiring",  .writes = {{"<svg/>", "image/svg+xml", 2h}}},
    {.name = "siblings",            .writes = {{"[1]", "", 3h}, {"[1,2]", "application/json", 2h}}},
    {.name = "deleted",             .writes = {{"gone", "text/plain", 2h}}, .isDeleted = true},
    {.name = "strict",              .writes = {{"4711", "text/plain"}},     .isStrict = true},
    {.name = "strict with a lease", .writes = {{"7", "", 2h}},              .isStrict = true},
    {.name = "strict and deleted",  .writes = {{"8", "text/plain", 2h}},    .isDeleted = true,
     .isStrict = true},
};

// For the window's tools. cluster/usage/merging_tools_test.py sends these through the others.
const std::vector<Kind> mergingKinds{
    {.name = "counter",        .writes = {{"17", "application/vnd.ringmaster.counter+json"}}},
    {.name = "expiring set",   .writes = {{R"(["tea",{"base64":"/w=="}])",
                                           "application/vnd.ringmaster.set+json", 2h}}},
    {.name = "map",            .writes = {{R"({"a":"1","b":2})", "application/vnd.ringmaster.map+json"}}},
    {.name = "large set",      .writes = {{nearlyFullOfItems('[', "", ']'),
                                           "application/vnd.ringmaster.set+json"}}},
    {.name = "large map",      .writes = {{nearlyFullOfItems('{', ":1", '}'),
                                           "application/vnd.ringmaster.map+json"}}},
    {.name = "strict counter", .writes = {{"-3", "application/vnd.ringmaster.counter+json", 2h}},
     .isStrict = true},
};

const std::vector<Tool> windowTools{
    {.name = "forms: read, new value",  .send = in(&Window::readAndEdit),   .arrives = becomes::edited,
     .onlyWithout = Merging},
    {.name = "forms: read, new expiry", .send = in(&Window::readAndExpire), .arrives = becomes::expiring,
     .refuses = {{Siblings, "siblings"}}},
    {.name = "forms: name and expiry",  .send = in(&Window::nameAndExpiry), .arrives = becomes::expiring,
     .refuses = {{Siblings, "siblings"}}},
    {.name = "forms: only the name",    .send = in(&Window::nameOnly),      .onlyWithout = Absence},
    {.name = "forms: second client",    .send = in(&Window::secondClient),
     .refuses = {{Strictness, "strict"}},
     .onlyWith = Strictness},
    {.name = "editor: new value",       .send = in(&Window::edit),          .arrives = becomes::edited,
     .refuses = {{Siblings, "siblings"}}, .onlyWithout = Merging},
    {.name = "editor: update",          .send = in(&Window::update),        .arrives = becomes::updated,
     .onlyWith = Merging},
    {.name = "history: undo a delete",     .mishap = deleteKey, .send = in(&Window::undo),
     .onlyWith = Merging, .onlyWithout = Strictness},
    {.name = "history: undo an overwrite", .mishap = overwrite, .send = in(&Window::undo),
     .onlyWith = Merging, .onlyWithout = Strictness},
    {.name = "editor: new expiry",      .send = in(&Window::expire),        .arrives = becomes::expiring,
     .refuses = {{Siblings, "siblings"}}},
    {.name = "editor: duplicate",       .send = in(&Window::duplicate),
     .refuses = {{Siblings, "siblings"}}},
    {.name = "rename",                  .send = in(&Window::rename),
     .refuses = {{Siblings, "siblings"}}},
    {.name = "rename to a strict name", .send = in(&Window::renameToStrict), .arrives = becomes::strict,
     .refuses = {{Siblings, "siblings"}}},
    {.name = "rename to an ordinary name", .send = in(&Window::renameToOrdinary),
     .refuses = {{Strictness, "is strict"}}, .onlyWith = Strictness},
    {.name = "page Conflicts",          .send = in(&Window::merge),         .arrives = becomes::edited,
     .onlyWith = Siblings},
};

const std::vector<Tool> keyTools{
    {.name = "get",               .send = get},
    {.name = "keys",              .send = listKeys, .arrives = becomes::named},
    {.name = "range",             .first = indexAllKeys, .send = readInRange},
    {.name = "range --keys-only", .first = indexAllKeys, .send = listInRange, .arrives = becomes::named},
    {.name = "watch",             .send = follow(ringctlPath(), "watch --json --since oldest --prefix $KEY")},
    {.name = "incr",              .send = ctl("incr $KEY"), .arrives = becomes::incremented,
     .onlyWith = Strictness},
    {.name = "resolve",           .send = ctl("resolve $KEY --value 42"), .arrives = becomes::edited,
     .onlyWith = Siblings},
    {.name = "resolve by a rule", .send = ctl("resolve $KEY --rule union --yes"), .arrives = becomes::united,
     .onlyWith = Siblings},
    {.name = "undo a delete",     .mishap = deleteKey, .send = ctl("undo $KEY --yes"),
     .refuses = {{Siblings, "--to"}, {Strictness, "strict key"}}, .onlyWithout = Absence},
    {.name = "undo an overwrite", .mishap = overwrite, .send = ctl("undo $KEY --yes"),
     .refuses = {{Siblings, "--to"}, {Strictness, "strict key"}}, .onlyWithout = Absence},
    {.name = "undo --to",         .mishap = overwrite, .send = undoToNamedDot, .onlyWith = Strictness},
    {.name = "undo by a receipt", .send = deleteAndUndoByReceipt, .onlyWithout = Absence},

    {.name = "Redis: KEYS",       .send = listByRedis, .arrives = becomes::named},
    {.name = "Redis: APPEND",     .send = redis("APPEND $KEY 42"), .arrives = becomes::appendedTo,
     .refuses = {{Siblings, "-CONFLICT"}}},
    {.name = "Redis: EXPIRE",     .send = redis("EXPIRE $KEY 32400"), .arrives = becomes::expiring,
     .refuses = {{Siblings, "-CONFLICT"}, {Absence, ":0"}}},

    {.name = "ring_client.py",    .send = updateInPython, .arrives = becomes::appendedTo},
    {.name = "follow.py",         .send = follow(example("follow.py"), "--since oldest --prefix $KEY")},
};

const std::vector<Tool> bulkTools{
    {.name = "export as jsonl", .send = exportAndImport("jsonl")},
    {.name = "export as json",  .send = exportAndImport("json")},
    {.name = "export as csv",   .send = exportAndImport("csv"),
     .refuses = {{Siblings, "siblings"}, {Expiry, "TTL"}},
     .warnsOf = {{Type, "content type"}, {Strictness, "as strict"}}},
    {.name = "export as xlsx",  .send = exportAndImport("xlsx"),
     .refuses = {{Siblings, "siblings"}, {Expiry, "TTL"}, {Binary, "text"}},
     .warnsOf = {{Type, "content type"}, {Strictness, "as strict"}}},
    {.name = "import under a strict name", .send = importAsStrict, .arrives = becomes::strict,
     .refuses = {{Siblings, "siblings"}}},

    {.name = "restore --undelete", .first = backUp, .mishap = deleteKey,
     .send = undelete},
    {.name = "restore --replace",  .first = backUp, .mishap = changeType,
     .send = ctl("restore $FILES/backup --replace --prune --prefix $KEY --yes")},
    {.name = "restore into a new cluster", .first = backUpAndRestore, .route = Route::IntoNewCluster},
    {.name = "cluster merge",              .first = mergeDataFolder,  .route = Route::FromOtherCluster},
    {.name = "join and leave",             .first = joinAndLeave,     .route = Route::WithinOtherCluster},
};

// These need the browser or Node.js.
const std::vector<Tool> outsideTools{
    {.name = "web page: read, new value", .send = in(&WebPage::readAndEdit), .arrives = becomes::edited},
    {.name = "web page: name and expiry", .send = in(&WebPage::nameAndExpiry), .arrives = becomes::expiring,
     .refuses = {{Siblings, "siblings"}, {Absence, "Type a value"}}},
    {.name = "web page: only the name",   .send = in(&WebPage::nameOnly), .onlyWithout = Absence},
    {.name = "web page: name and value",  .send = in(&WebPage::nameAndValue),
     .refuses = {{Strictness, "is a strict key"}}, .onlyWith = Strictness},
    {.name = "ring_client.mjs", .send = updateInJavaScript, .arrives = becomes::appendedTo},
    {.name = "follow.mjs",      .send = follow(example("follow.mjs"), "--since oldest --prefix $KEY")},
};
// clang-format on

} // namespace

class EveryValueTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase() { m_cluster.reset(); }
    void arrivesWholeOrIsRefusedByName_data();
    void arrivesWholeOrIsRefusedByName();

private:
    // Plants each kind that the tool applies to under a new key.
    std::vector<Cell> plantedFor(const Tool& tool, Bench& bench);

    std::optional<ObservedCluster> m_cluster;
    std::vector<Tool> m_tools;
    int m_keyCount = 0;
};

void EveryValueTest::initTestCase()
{
    qputenv("PYTHONDONTWRITEBYTECODE", "1");
    if (qEnvironmentVariableIsSet("RINGMASTER_OUTSIDE_TOOLS")) {
        m_tools = outsideTools;
    } else {
        for (const std::vector<Tool>& tools : {windowTools, keyTools, bulkTools})
            m_tools.insert(m_tools.end(), tools.begin(), tools.end());
    }
    QVERIFY_THROWS_NO_EXCEPTION(m_cluster.emplace(3, ObservedCluster::Prefixes::Strict));
}

std::vector<Cell> EveryValueTest::plantedFor(const Tool& tool, Bench& bench)
{
    std::vector<std::reference_wrapper<const Kind>> all(kinds.begin(), kinds.end());
    if (std::ranges::count(windowTools, tool.name, &Tool::name) > 0)
        all.insert(all.end(), mergingKinds.begin(), mergingKinds.end());
    std::vector<Cell> cells;
    for (const Kind& kind : all) {
        if (!tool.appliesTo(kind.value()))
            continue;
        const QString prefix = kind.isStrict ? ObservedCluster::strictPrefix : "key/"_L1;
        cells.push_back({.bench = bench, .kind = kind, .key = prefix + QString::number(++m_keyCount) + u'.'});
        plant(cells.back());
    }
    return cells;
}

void EveryValueTest::arrivesWholeOrIsRefusedByName_data()
{
    QTest::addColumn<int>("row");
    for (int row = 0; const Tool& tool : m_tools)
        QTest::newRow(tool.name) << row++;
}

void EveryValueTest::arrivesWholeOrIsRefusedByName()
{
    QFETCH(int, row);
    const Tool& tool = m_tools.at(static_cast<size_t>(row));
    try {
        Bench bench(*m_cluster, tool.route);
        const std::vector<Cell> cells = plantedFor(tool, bench);
        QVERIFY(!cells.empty());
        if (tool.first)
            tool.first(bench);
        QStringList problems;
        for (const Cell& cell : cells)
            problems += problemOf(tool, cell);
        problems.removeAll(QString());
        for (const QString& problem : problems)
            qWarning().noquote() << problem;
        QVERIFY2(problems.isEmpty(), "The warnings above name the kinds.");
    } catch (const std::runtime_error& problem) {
        QFAIL(problem.what());
    }
}

QTEST_MAIN(EveryValueTest)
#include "every_value_test.moc"
