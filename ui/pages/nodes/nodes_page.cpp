// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/nodes/nodes_page.h"

#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/nodes/node_delegate.h"
#include "ui/widgets/nodes/node_list_model.h"

#include <QBoxLayout>
#include <QLabel>
#include <QListView>
#include <QPushButton>
#include <QScopedValueRollback>

#include <algorithm>

namespace ringmaster {

PageSpec nodesPage()
{
    return {
        .id = QStringLiteral("nodes"),
        .name = NodesPage::tr("Nodes"),
        .shortcut = QKeySequence(NodesPage::tr("Ctrl+Shift+N")),
        .make = [](const PageContext& context, QWidget* parent) { return new NodesPage(context, parent); },
    };
}

NodesPage::NodesPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_model(new NodeListModel(this))
    , m_view(new QListView(this))
    , m_summary(makeLabel({}, QStringLiteral("secondary"), this))
    , m_trouble(new QPushButton(this))
    , m_former(new QPushButton(this))
    , m_tools(new QWidget(this))
{
    buildList();
    buildTools();
    m_summary->setWordWrap(true);
    m_former->setObjectName(QStringLiteral("formerMembers"));
    m_former->setToolTip(tr("Nodes that have left the ring or were removed"));
    m_former->setCheckable(true);
    m_trouble->setObjectName(QStringLiteral("nodesInTrouble"));
    m_trouble->setToolTip(tr("Goes to the next node that is not up, or has a problem"));
    auto* head = new QHBoxLayout;
    head->setContentsMargins(4, 0, 16, 0);
    head->addStrut(32);
    head->addWidget(m_summary, 1);
    for (QPushButton* link : {m_trouble, m_former}) {
        link->setProperty("kind", QStringLiteral("link"));
        head->addWidget(link);
    }
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 4, 0, 8);
    layout->setSpacing(4);
    layout->addLayout(head);
    layout->addWidget(m_view, 1);
    forwardFocus(this, m_view);
    connect(m_trouble, &QPushButton::clicked, this, &NodesPage::selectNextInTrouble);
    connect(m_former, &QPushButton::toggled, this, &NodesPage::foldFormerMembers);
    connect(&context.session, &Session::factsChanged, this, &NodesPage::showNodes);
    connect(&context.session, &Session::selectionChanged, this, &NodesPage::showNodes);
    showNodes();
}

void NodesPage::buildList()
{
    m_view->setModel(m_model);
    m_view->setItemDelegate(new NodeDelegate(m_context.theme, m_view));
    m_view->setObjectName(QStringLiteral("nodeList"));
    m_view->setAccessibleName(tr("Nodes"));
    m_view->setFrameShape(QFrame::NoFrame);
    m_view->setMouseTracking(true);
    m_view->setFlow(QListView::LeftToRight);
    m_view->setWrapping(true);
    m_view->setResizeMode(QListView::Adjust);
    m_view->setContextMenuPolicy(Qt::CustomContextMenu);
    m_view->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_view->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    const auto select = [this](const QModelIndex& index) {
        if (index.isValid() && !m_isFollowing)
            showSubject(index.data().toString());
    };
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [select](const QItemSelection& selected) { select(selected.indexes().value(0)); });
    connect(m_view, &QListView::clicked, this, select);
    connect(m_view, &QWidget::customContextMenuRequested, this, [this](QPoint at) {
        const QModelIndex index = m_view->currentIndex();
        if (index.isValid())
            m_context.showNodeMenu(index.data().toString(), m_view->viewport()->mapToGlobal(at));
    });
}

void NodesPage::buildTools()
{
    auto* layout = new QHBoxLayout(m_tools);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(8);
    const auto add = [&](const QString& text, const char* name, const std::function<void()>& run) {
        auto* button = new QPushButton(text, m_tools);
        button->setObjectName(QLatin1String(name));
        connect(button, &QPushButton::clicked, this, run);
        layout->addWidget(button);
        return button;
    };
    m_startAll = add(tr("Start all"), "startAllNodesButton",
                     [this] { m_context.commandNode(NodeCommand::StartAll, {}); });
    add(tr("Restart all…"), "restartAllNodesButton",
        [this] { m_context.commandNode(NodeCommand::RestartAll, {}); });
    m_add = add(tr("Add node"), "addNodeButton",
                [this] { m_context.openPage(QStringLiteral("plan"), QStringLiteral("join")); });
}

void NodesPage::showSubject(const QString& subject)
{
    m_context.session.select(SelectedNode{subject});
}

void NodesPage::resizeEvent(QResizeEvent* event)
{
    Page::resizeEvent(event);
    constexpr int scrollBar = 16;
    const int room = std::max(m_view->width() - scrollBar, NodeDelegate::leastCellWidth);
    m_view->setGridSize({room / (room / NodeDelegate::leastCellWidth), NodeDelegate::cellHeight});
}

void NodesPage::showNodes()
{
    const QScopedValueRollback following(m_isFollowing, true);
    const ClusterFacts& facts = m_context.session.facts();
    m_model->setRows(facts.nodes);
    foldFormerMembers();
    const QModelIndex selected = m_model->indexOf(m_context.session.selectedNode());
    if (!selected.isValid())
        m_view->clearSelection();
    else if (!m_view->selectionModel()->isSelected(selected))
        m_view->setCurrentIndex(selected);
    const auto troubled = std::ranges::count_if(facts.nodes, isInTrouble);
    m_trouble->setVisible(troubled > 0);
    m_trouble->setText(tr("%1 to look at").arg(grouped(troubled)));
    setBadge(troubled > 0 ? PageBadge{grouped(troubled), Health::Warning} : PageBadge());
    m_summary->setText(facts.managesProcesses
                           ? tr("These nodes run on this machine.")
                           : tr("These nodes run elsewhere; they are started and stopped there."));
    m_add->setVisible(facts.managesProcesses);
    m_startAll->setVisible(facts.managesProcesses);
    m_startAll->setEnabled(
        std::ranges::any_of(facts.nodes, [](const NodeRow& row) { return canStart(row) && !row.isFormer; }));
}

// The selected node stays in the list, so that a node does not vanish while the user takes it off the ring.
void NodesPage::foldFormerMembers()
{
    const QString kept = m_context.session.selectedNode();
    int former = 0;
    for (int at = 0; at < m_model->rowCount(); ++at) {
        const NodeRow& row = m_model->rows().at(at);
        const bool isFolded = row.isFormer && !m_former->isChecked() && row.name != kept;
        if (isFolded != m_view->isRowHidden(at))
            m_view->setRowHidden(at, isFolded);
        former += row.isFormer ? 1 : 0;
    }
    m_former->setVisible(former > 0);
    m_former->setText(
        (m_former->isChecked() ? tr("Hide %1 former") : tr("Show %1 former")).arg(grouped(former)));
}

void NodesPage::selectNextInTrouble()
{
    const QList<NodeRow> rows = m_model->rows();
    const int current = m_model->indexOf(m_context.session.selectedNode()).row();
    for (qsizetype step = 1; step <= rows.size(); ++step) {
        const NodeRow& next = rows.at((current + step) % rows.size());
        if (isInTrouble(next))
            return showSubject(next.name);
    }
}

} // namespace ringmaster
