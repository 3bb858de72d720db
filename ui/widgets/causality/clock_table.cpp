// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/causality/clock_table.h"

#include "ui/session/cluster_facts.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/theme.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QScrollBar>
#include <QTableWidget>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int clockRowHeight = 26;
constexpr QSize mostClockRoom{460, 160};

} // namespace

ClockTable::ClockTable(const Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_table(new QTableWidget(this))
{
    setProperty("card", u"panel"_s);
    m_table->setObjectName(u"conflictClocks"_s);
    m_table->setAccessibleName(tr("Vector clocks"));
    m_table->setToolTip(plainToolTip(tr("Each node counts the writes of this key that it takes. A version "
                                        "replaces another only if it has all of the other's writes.") +
                                     u'\n' + actorLegend()));
    m_table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setTabKeyNavigation(false);
    m_table->setShowGrid(false);
    m_table->setWordWrap(false);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setDefaultSectionSize(clockRowHeight);
    m_table->horizontalHeader()->setSectionsClickable(false);
    m_table->horizontalHeader()->setHighlightSections(false);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(8, 4, 8, 4);
    layout->addWidget(m_table);
    connect(&theme, &Theme::changed, this, &ClockTable::fill);
}

void ClockTable::setClocks(const SiblingClocks& clocks, const NodeHues& hues)
{
    m_clocks = clocks;
    m_hues = hues;
    fill();
}

void ClockTable::setShowsRemarks(bool shows)
{
    if (std::exchange(m_showsRemarks, shows) != shows)
        fill();
}

void ClockTable::fill()
{
    QStringList titles{m_table->accessibleName()};
    for (const ActorName& actor : std::as_const(m_clocks.actors))
        titles += actor.text;
    if (m_showsRemarks)
        titles += QString();
    m_table->setColumnCount(static_cast<int>(titles.size()));
    m_table->setHorizontalHeaderLabels(titles);
    m_table->setRowCount(static_cast<int>(m_clocks.rows.size()));
    for (int row = 0; row < m_table->rowCount(); ++row)
        fillRow(row);
    m_table->resizeColumnsToContents();
    const QHeaderView* head = m_table->horizontalHeader();
    QSize size(head->length(), head->sizeHint().height() + m_table->verticalHeader()->length());
    const int bar = m_table->verticalScrollBar()->sizeHint().width();
    if (size.boundedTo(mostClockRoom) != size)
        size = size.boundedTo(mostClockRoom) + QSize(bar, bar);
    m_table->setFixedSize(size);
}

void ClockTable::fillRow(int row)
{
    const Palette& palette = m_theme.palette();
    const ClockRow& clock = m_clocks.rows.at(row);
    int column = 0;
    const auto add = [&](const QString& text, FontRole font) {
        auto* item = new QTableWidgetItem(u" %1 "_s.arg(text));
        item->setFont(m_theme.font(font));
        m_table->setItem(row, column++, item);
        return item;
    };
    add(clock.name, FontRole::Strong);
    for (const QString& counter : clock.counters)
        add(counter, FontRole::Body)->setTextAlignment(Qt::AlignCenter);
    if (m_showsRemarks)
        add(clock.remark, FontRole::Secondary)->setForeground(palette.secondary);
    if (clock.ownColumn < 0)
        return;
    const QString& node = m_clocks.actors.at(clock.ownColumn).node;
    const QColor hue = node.isEmpty() ? palette.faint : palette.node(m_hues.hueOf(node));
    m_table->item(row, 1 + clock.ownColumn)->setBackground(mixed(hue, palette.panel, 0.25));
}

} // namespace ringmaster
