// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/node_cards.h"

#include "ui/pages/dashboard/convergence_card.h"
#include "ui/pages/dashboard/link_summary.h"
#include "ui/session/words.h"
#include "ui/theme/sort_header.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/cards/titled_card.h"

#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTableView>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr int nodeRowHeight = 22;
constexpr int mostRows = 10; // more are scrolled

} // namespace

NodeCards::NodeCards(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_model(new NodeLineModel(this))
    , m_table(new QTableView(this))
    , m_header(new SortHeader(theme, m_table))
    , m_layout(new QBoxLayout(QBoxLayout::LeftToRight, this))
    , m_replicas(new ConvergenceCard(theme, this))
    , m_linkWords(makeParagraph({}, QStringLiteral("secondary"), this, "linkWords"))
    , m_versions(makeParagraph({}, QStringLiteral("secondary"), this))
{
    buildTable(theme);
    auto* nodes = new TitledCard(tr("Each node now"), this);
    nodes->body()->addWidget(m_table);
    nodes->body()->addWidget(m_versions);
    auto* links = new TitledCard(tr("Links"), this);
    links->body()->addWidget(m_linkWords);
    QPushButton* all = makeButton(tr("All round trips"), links, "allRoundTrips");
    all->setProperty("kind", QStringLiteral("link"));
    links->addToHead(all);
    connect(all, &QPushButton::clicked, this, &NodeCards::roundTripsAsked);
    nodes->body()->addStretch(1);
    links->body()->addStretch(1);
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(12);
    for (QWidget* card : std::initializer_list<QWidget*>{nodes, m_replicas, links}) {
        card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // its words do not move the others
        m_layout->addWidget(card, 1);
    }
}

void NodeCards::setOrientation(Qt::Orientation orientation)
{
    m_layout->setDirection(orientation == Qt::Horizontal ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

void NodeCards::buildTable(const Theme& theme)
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
    m_header->setSectionResizeMode(QHeaderView::Fixed);
    // The names get what the figures and the scroll bars leave.
    m_header->setSectionResizeMode(0, QHeaderView::Stretch);
    const QList<int> widths{52, 62, 66, 60};
    for (int column = 0; column < widths.size(); ++column)
        m_table->setColumnWidth(column + 1, widths.at(column));
    connect(m_header, &QHeaderView::sortIndicatorChanged, this, &NodeCards::showLines);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& current) {
                const auto line = current.data(NodeLineModel::LineRole).value<NodeLine>();
                if (current.isValid() && line.name != m_node)
                    Q_EMIT nodeChosen(line.name);
            });
}

void NodeCards::showNodes(const ClusterFacts& facts, const FigureSampler& sampler)
{
    m_lines = nodeLines(facts, sampler.history());
    showLines();
    const int rows = std::min(m_model->rowCount(), mostRows);
    m_table->setFixedHeight(m_table->horizontalHeader()->sizeHint().height() + rows * nodeRowHeight + 2);
    m_linkWords->setText(linkSummary(facts, sampler.answers()));
    showVersions(sampler);
}

void NodeCards::showLines()
{
    m_model->setLines(m_lines, m_header->order());
    setNode(m_node);
}

// Keys with many versions are usually written without being read.
void NodeCards::showVersions(const FigureSampler& sampler)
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
    m_versions->setText(tr("Most siblings of one key so far: %1, on %2.").arg(grouped(most), where));
}

void NodeCards::setNode(const QString& name)
{
    m_node = name;
    const int row = m_model->rowOf(name);
    if (row >= 0 && m_table->currentIndex().row() != row)
        m_table->setCurrentIndex(m_model->index(row, std::max(0, m_table->currentIndex().column())));
}

} // namespace ringmaster
