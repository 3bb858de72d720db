// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/nodes_column.h"

#include "ui/pages/dashboard/latency_matrix.h"
#include "ui/pages/dashboard/node_lines.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QHeaderView>
#include <QLabel>
#include <QTableView>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr int nodeRowHeight = 22;
constexpr int mostRows = 14; // more are scrolled

} // namespace

NodesColumn::NodesColumn(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_model(new NodeLineModel(this))
    , m_table(new QTableView(this))
    , m_matrix(new LatencyMatrix(theme, this))
    , m_linkWords(makeLabel({}, QStringLiteral("secondary"), this))
    , m_versions(makeLabel({}, QStringLiteral("secondary"), this))
{
    setFixedWidth(columnWidth);
    buildTable(theme);
    m_linkWords->setObjectName(QStringLiteral("linkWords"));
    m_linkWords->setWordWrap(true);
    m_versions->setWordWrap(true);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(16, 4, 0, 4);
    layout->setSpacing(6);
    layout->addWidget(makeLabel(tr("EACH NODE NOW"), QStringLiteral("section"), this));
    layout->addWidget(m_table);
    layout->addWidget(m_versions);
    layout->addSpacing(12);
    layout->addWidget(makeLabel(tr("ROUND TRIPS, MS"), QStringLiteral("section"), this));
    layout->addWidget(m_matrix);
    layout->addWidget(m_linkWords);
    layout->addStretch(1);
    connect(m_matrix, &LatencyMatrix::wordsChanged, this, &NodesColumn::showLinkWords);
}

void NodesColumn::buildTable(const Theme& theme)
{
    m_table->setObjectName(QStringLiteral("nodeFigures"));
    m_table->setAccessibleName(tr("Each node now"));
    m_table->setModel(m_model);
    m_table->setItemDelegate(new NodeLineDelegate(theme, m_table));
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setShowGrid(false);
    m_table->setTabKeyNavigation(false);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_table->verticalHeader()->setDefaultSectionSize(nodeRowHeight);
    QHeaderView* head = m_table->horizontalHeader();
    head->setHighlightSections(false);
    head->setSectionResizeMode(QHeaderView::Fixed);
    // The names get what the figures and the scroll bars leave.
    head->setSectionResizeMode(0, QHeaderView::Stretch);
    const QList<int> widths{46, 62, 66, 60};
    for (int column = 0; column < widths.size(); ++column)
        m_table->setColumnWidth(column + 1, widths.at(column));
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& current) {
                const auto line = current.data(NodeLineModel::LineRole).value<NodeLine>();
                if (current.isValid() && line.name != m_node)
                    Q_EMIT nodeChosen(line.name);
            });
}

void NodesColumn::showNodes(const ClusterFacts& facts, const FigureSampler& sampler)
{
    m_model->setLines(nodeLines(facts, sampler.history()));
    const int rows = std::min(m_model->rowCount(), mostRows);
    m_table->setFixedHeight(m_table->horizontalHeader()->sizeHint().height() + rows * nodeRowHeight + 2);
    setNode(m_node);
    m_matrix->showLinks(linkFigures(facts, sampler.answers()));
    showVersions(sampler);
}

// Keys with many versions are usually written without being read.
void NodesColumn::showVersions(const FigureSampler& sampler)
{
    qint64 most = 0;
    QString where;
    for (const auto& [node, answer] : sampler.answers()) {
        if (answer.stats.mostSiblings > most) {
            most = answer.stats.mostSiblings;
            where = node;
        }
    }
    m_versions->setVisible(most > 1);
    m_versions->setText(tr("Most versions of one key so far: %1, on %2.").arg(grouped(most), where));
}

void NodesColumn::setNode(const QString& name)
{
    m_node = name;
    const int row = m_model->rowOf(name);
    if (row >= 0 && m_table->currentIndex().row() != row)
        m_table->setCurrentIndex(m_model->index(row, 0));
}

void NodesColumn::showLinkWords()
{
    m_linkWords->setText(m_matrix->words());
}

} // namespace ringmaster
