// SPDX-License-Identifier: GPL-3.0-or-later
// The models of the pages Keys, Conflicts and Requests, and the causality graph, without a widget.
#include "nodecore/admin/bulk/chosen_keys.h"
#include "tests/ui/fake_port.h"
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "ui/pages/conflicts/conflict_list.h"
#include "ui/pages/keys/key_table_model.h"
#include "ui/pages/requests/request_table.h"
#include "ui/widgets/causality/causal_geometry.h"

#include <QAbstractItemModelTester>
#include <QTest>

using namespace ringmaster;

namespace {

constexpr auto strict = QAbstractItemModelTester::FailureReportingMode::QtTest;

ClientTrace traceOf(const char* id, const char* node, qint64 beganMs, double ms = 1)
{
    ClientTrace trace;
    trace.id = QString::fromLatin1(id);
    trace.node = QString::fromLatin1(node);
    trace.op = RequestTrace::Kind::Put;
    trace.key = QByteArray("k") + id;
    trace.beganMs = beganMs;
    trace.outcome = RequestTrace::Outcome::Ok;
    trace.ms = ms;
    return trace;
}

ClientPlacement::Replica replica(const char* node, const QStringList& dots)
{
    ClientPlacement::Replica made;
    made.node = QString::fromLatin1(node);
    made.role = ReplicaRole::Primary;
    made.reachable = true;
    made.siblings.emplace();
    for (const QString& dot : dots) {
        ClientSibling sibling;
        sibling.dot = dot;
        sibling.bytes = 10;
        made.siblings->append(sibling);
    }
    return made;
}

ClientVersion version(int actor, int counter, qint64 writtenMs, const QMap<QString, quint64>& seen,
                      bool isPresent)
{
    ClientVersion made;
    made.dot = QStringLiteral("%1:%2").arg(sample::actor(actor)).arg(counter);
    made.writtenMs = writtenMs;
    made.seen = seen;
    if (!isPresent)
        made.supersededMs = writtenMs + 1;
    return made;
}

} // namespace

class PageModelsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void chosenKeysComeInTheOrderOfTheRows();
    void aReplicaThatDiffersIsNamed();
    void conflictsComeAndGo();
    void newRequestsComeAtTheTop();
    void aForwardedRequestIsOneRow();
    void requestsAreFiltered();
    void aGraphShowsWhoHadReadWhat();
    void theReasonNamesTheAncestorAndTheNodes();
    void siblingsStandApart();
};

void PageModelsTest::chosenKeysComeInTheOrderOfTheRows()
{
    SortedKeys all;
    for (const char* key : {"e", "b", "c", "d", "a"})
        all.insert(key);
    ChosenKeys chosen(all, {{0, 1}, {4, 4}});
    QCOMPARE(chosen.count(), 3);
    QByteArray taken;
    while (!chosen.atEnd())
        taken += chosen.next();
    QCOMPARE(taken, QByteArray("abe"));
}

void PageModelsTest::aReplicaThatDiffersIsNamed()
{
    ClientPlacement placement;
    const QString one = QStringLiteral("a:1");
    const QString two = QStringLiteral("b:1");
    placement.replicas = {replica("n1", {one, two}), replica("n2", {two, one}), replica("n3", {one})};
    const KeyDetail detail = detailOf({placement});
    QCOMPARE(detail.differing, QStringList{QStringLiteral("n3")});
    QCOMPARE(detail.exception, QStringLiteral("n3 differs"));
    placement.replicas[2] = replica("n3", {});
    QCOMPARE(detailOf({placement}).exception, QStringLiteral("n3 does not have it"));
    placement.replicas[2].siblings.reset();
    QCOMPARE(detailOf({placement}).exception, QStringLiteral("n3 is silent"));
    placement.replicas = {replica("n1", {one}), replica("n2", {})};
    QCOMPARE(detailOf({placement}).differing, QStringList{QStringLiteral("n2")});
    placement.replicas = {replica("n1", {two}), replica("n2", {one}), replica("n3", {one})};
    const QStringList behind{QStringLiteral("n2"), QStringLiteral("n3")};
    QCOMPARE(detailOf({.placement = placement, .behind = behind}).differing, behind);
}

void PageModelsTest::conflictsComeAndGo()
{
    ConflictModel model;
    const QAbstractItemModelTester tester(&model, strict);
    const auto keys = [&] {
        QByteArray all;
        for (const ConflictRow& row : model.rows())
            all += row.key;
        return all;
    };
    model.setConflicts({{"a", 2}, {"b", 3}, {"c", 2}});
    QCOMPARE(keys(), QByteArray("bac"));
    model.setConflicts({{"a", 4}, {"c", 2}, {"d", 3}});
    QCOMPARE(keys(), QByteArray("adc"));
    QCOMPARE(model.rowOf("c"), 2);
    model.setConflicts({});
    QCOMPARE(model.rowCount(), 0);
}

void PageModelsTest::newRequestsComeAtTheTop()
{
    RequestTableModel model;
    const QAbstractItemModelTester tester(&model, strict);
    QList<RequestRow> rows;
    addRequests(rows, {traceOf("1", "n1", 10), traceOf("2", "n1", 20)});
    model.setRows(rows, {});
    QPersistentModelIndex second = model.index(0, 0);
    addRequests(rows, {traceOf("3", "n2", 30)});
    model.setRows(rows, {});
    QCOMPARE(model.rows().first().id, QStringLiteral("3"));
    QCOMPARE(second.row(), 1);
    rows.removeLast();
    model.setRows(rows, {});
    QCOMPARE(model.rowCount(), 2);
    model.setRows({}, {});
    QCOMPARE(model.rowCount(), 0);
}

void PageModelsTest::aForwardedRequestIsOneRow()
{
    QList<RequestRow> rows;
    ClientTrace coordinated = traceOf("1", "n2", 11, 2);
    coordinated.needed = 2;
    addRequests(rows, {coordinated, traceOf("1", "n1", 10, 3)});
    QCOMPARE(rows.size(), 1);
    QCOMPARE(rows.first().node, QStringLiteral("n1")); // took it
    QCOMPARE(rows.first().needed, 2);
}

void PageModelsTest::requestsAreFiltered()
{
    RequestRow row;
    row.key = "cart:4711";
    row.node = QStringLiteral("n1");
    row.ms = 3;
    row.outcome = RequestTrace::Outcome::Failed;
    using Which = RequestFilter::Which;
    QVERIFY(passes(row, {}));
    QVERIFY(passes(row, {"47", QStringLiteral("n1"), Which::Failed}));
    QVERIFY(!passes(row, {"48", {}, Which::All}));
    QVERIFY(!passes(row, {{}, QStringLiteral("n2"), Which::All}));
    QVERIFY(!passes(row, {{}, {}, Which::Slow}));
    row.kind = RequestTrace::Kind::Put;
    QVERIFY(passes(row, {.key = {}, .node = {}, .kind = RequestTrace::Kind::Put}));
    QVERIFY(!passes(row, {.key = {}, .node = {}, .kind = RequestTrace::Kind::Get}));
}

// n1:1 was read by two clients, which wrote n1:2 and n2:1.
static QList<ClientVersion> twoSiblings()
{
    const QMap<QString, quint64> first{{sample::actor(1), 1}};
    return {version(2, 1, 2800, first, true), version(1, 2, 2000, first, true),
            version(1, 1, 1000, {}, false)};
}

void PageModelsTest::aGraphShowsWhoHadReadWhat()
{
    const CausalGraph graph = causalGraph(twoSiblings(), sample::facts(sample::snapshot()));
    QCOMPARE(graph.vertices.size(), 3);
    QCOMPARE(graph.columns, 2);
    QCOMPARE(graph.vertices.first().name, QStringLiteral("by n1"));
    QCOMPARE(graph.edges, (QList<QPair<int, int>>{{0, 1}, {0, 2}}));
    QVERIFY(!graph.vertices.first().isPresent);
    QVERIFY(!graph.vertices.first().hasOlder);
}

void PageModelsTest::theReasonNamesTheAncestorAndTheNodes()
{
    const ClusterFacts facts = sample::facts(sample::snapshot());
    const QMap<QString, QString> names{{twoSiblings().at(1).dot, QStringLiteral("A")},
                                       {twoSiblings().at(0).dot, QStringLiteral("B")}};
    QCOMPARE(
        whySiblings(twoSiblings(), names, facts),
        QStringLiteral(
            "Two clients read the same version. One wrote A, counted by n1; 800 ms later the other wrote B, "
            "counted by n2. Neither had read the other's write, so both are kept."));
    const QList<ClientVersion> blind{version(1, 1, 1000, {}, true), version(1, 2, 1500, {}, true)};
    QVERIFY(whySiblings(blind, {}, facts).contains(QStringLiteral("had not read the key")));
    QCOMPARE(whySiblings({version(1, 1, 1000, {}, true)}, {}, facts), QString());

    // Two siblings, their merge, and its undo, whose second write has no context.
    const QString n1 = sample::actor(1);
    QList<ClientVersion> undone{version(1, 1, 1000, {}, false),        version(1, 2, 2000, {{n1, 1}}, false),
                                version(1, 3, 3000, {{n1, 1}}, false), version(1, 4, 4000, {{n1, 3}}, false),
                                version(2, 1, 5000, {{n1, 4}}, true),  version(1, 5, 5005, {}, true)};
    const QByteArray values = "oabmab";
    for (qsizetype at = 0; at < undone.size(); ++at)
        undone[at].value = values.mid(at, 1);
    QVERIFY(whySiblings(undone, {}, facts).contains(u"as an undo does"));
    undone[4].supersededMs = undone[5].supersededMs = 6000;
    undone.append(version(1, 6, 6000, {{n1, 5}, {sample::actor(2), 1}}, true));
    const QList<CausalVertex> drawn = causalGraph(undone, facts).vertices;
    QCOMPARE(std::ranges::find(drawn, undone.at(5).dot, &CausalVertex::dot)->column, 3);
}

void PageModelsTest::siblingsStandApart()
{
    const CausalGraph graph = causalGraph(twoSiblings(), sample::facts(sample::snapshot()));
    const CausalGeometry geometry(graph, {600, 160}, true);
    const QPointF first = geometry.at(graph.vertices.at(1));
    const QPointF second = geometry.at(graph.vertices.at(2));
    QCOMPARE(first.x(), second.x());
    QVERIFY(second.y() - first.y() >= CausalGeometry::rowHeight);
    QVERIFY(geometry.merge().x() > first.x());
    QCOMPARE(geometry.vertexAt(graph, second + QPointF(3, 3)), 2);
    QCOMPARE(geometry.vertexAt(graph, {0, 0}), -1);
}

QTEST_MAIN(PageModelsTest)
#include "page_models_test.moc"
