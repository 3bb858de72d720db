// SPDX-License-Identifier: GPL-3.0-or-later
// Columns sort. The table of keys has its tests in keys_page_test.
#include "ui/pages/requests/request_table.h"
#include "ui/pages/servers/server_table.h"
#include "ui/theme/text_table.h"

#include <QHeaderView>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

void clickTitle(const QTableView& table, int column)
{
    QTest::mouseClick(table.horizontalHeader()->viewport(), Qt::LeftButton, {},
                      {table.columnViewportPosition(column) + 20, 10});
}

QString textsIn(const QAbstractItemModel& model, int column)
{
    QStringList texts;
    for (int row = 0; row < model.rowCount(); ++row)
        texts.append(model.index(row, column).data().toString());
    return texts.join(u' ');
}

TextRow sized(const QString& name, const QString& size, double bytes)
{
    return {name.toUtf8(), {{name}, {.text = size, .number = bytes}}};
}

ServerRow withFreeBytes(const QString& node, double bytes)
{
    ServerRow row;
    row.node.name = node;
    row.cells = {{ServerColumn::Server, {node}}, {ServerColumn::Disk, {.text = u"free"_s, .number = bytes}}};
    return row;
}

} // namespace

class SortingTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void digitsInTextsCountByValue()
    {
        QCOMPARE(ColumnOrder().arrange({u"n10"_s, u"N2"_s, u"1.10.0"_s, u"1.9.3"_s, u"n003"_s, u"n"_s}),
                 (QList{3, 2, 5, 1, 4, 0}));
    }

    void blanksAreLastAndEqualValuesStayInBothDirections()
    {
        const QList<SortValue> values{SortValue(), 10.0, qQNaN(), -2.5, QString(), 10.0};
        QCOMPARE((ColumnOrder{0, Qt::AscendingOrder}.arrange(values)), (QList{3, 1, 5, 0, 2, 4}));
        QCOMPARE((ColumnOrder{0, Qt::DescendingOrder}.arrange(values)), (QList{1, 5, 3, 0, 2, 4}));
    }

    void aClickOrF6GoesThroughBothOrdersAndBack()
    {
        TextTable table(m_theme, {{u"Name"_s}, {u"Size"_s}}, nullptr);
        table.setRows(
            {sized(u"a"_s, u"2 kB"_s, 2e3), sized(u"b"_s, u"1 MB"_s, 1e6), sized(u"c"_s, u"9 B"_s, 9)});
        table.show();
        QVERIFY(QTest::qWaitForWindowActive(&table));
        table.setFocus();
        table.setCurrentIndex(table.model()->index(1, 1));
        table.allowSorting();
        for (const bool isByMouse : {true, false}) {
            for (const QString& order : {u"c a b"_s, u"b a c"_s, u"a b c"_s}) {
                isByMouse ? clickTitle(table, 1) : QTest::keyClick(&table, Qt::Key_F6);
                QCOMPARE(textsIn(*table.model(), 0), order);
                QCOMPARE(table.rows().at(table.currentIndex().row()).id, "b");
            }
        }
    }

    void theSlowestRequestComesFirst()
    {
        QList<RequestRow> rows;
        for (const double ms : {9.5, 1200.0, 80.0}) {
            RequestRow& row = rows.emplace_back();
            row.id = row.node = QString::number(ms);
            row.outcome = RequestTrace::Outcome::Failed;
            row.ms = ms;
        }
        RequestTableModel model;
        model.setRows(rows, {}, {RequestTableModel::Took, Qt::DescendingOrder});
        QCOMPARE(textsIn(model, RequestTableModel::Through), u"1200 80 9.5"_s);
    }

    void serversDoNotSwapUnderTheMouse()
    {
        ServerTable table(m_theme, nullptr);
        table.setRows({withFreeBytes(u"n1"_s, 20), withFreeBytes(u"n2"_s, 3)}, {});
        table.horizontalHeader()->setSortIndicator(static_cast<int>(ServerColumn::Disk), Qt::AscendingOrder);
        QCOMPARE(textsIn(*table.model(), 0), u"n2 n1"_s);
        for (const bool isUnderMouse : {true, false}) {
            table.viewport()->setAttribute(Qt::WA_UnderMouse, isUnderMouse);
            table.setRows({withFreeBytes(u"n1"_s, 1), withFreeBytes(u"n2"_s, 3)}, {});
            QCOMPARE(textsIn(*table.model(), 0), isUnderMouse ? u"n2 n1"_s : u"n1 n2"_s);
        }
    }

private:
    Theme m_theme{ThemeMode::Light};
};

QTEST_MAIN(SortingTest)
#include "sorting_test.moc"
