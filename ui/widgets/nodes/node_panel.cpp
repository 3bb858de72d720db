// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/nodes/node_panel.h"

#include "ui/session/remedy.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/nodes/node_delegate.h"

#include <QAction>
#include <QGridLayout>
#include <QItemSelectionModel>
#include <QLabel>
#include <QListView>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int aroundNodeList = 96; // the height of the heading and the buttons
constexpr int mostAlwaysFull = 3;  // rows

bool isInTrouble(const NodeRow& row)
{
    return !row.isFormer && (row.state != NodeState::Up || !row.problem.isEmpty());
}

} // namespace

NodePanel::NodePanel(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_model(new NodeListModel(this))
    , m_view(new QListView(this))
    , m_delegate(new NodeDelegate(theme, m_view))
    , m_trouble(new QPushButton(this))
    , m_former(new QPushButton(this))
    , m_buttons(new QWidget(this))
    , m_elsewhere(makeLabel(tr("These nodes run elsewhere; they are started and stopped there."),
                            QStringLiteral("secondary"), this))
{
    buildActions();
    m_view->setModel(m_model);
    m_view->setItemDelegate(m_delegate);
    m_view->setObjectName(QStringLiteral("nodeList"));
    m_view->setAccessibleName(tr("Nodes"));
    m_view->setFrameShape(QFrame::NoFrame);
    m_view->setMouseTracking(true);
    m_view->setContextMenuPolicy(Qt::CustomContextMenu);
    m_view->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_view->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_view->setUniformItemSizes(true);
    m_former->setObjectName(QStringLiteral("formerMembers"));
    m_former->setProperty("kind", QStringLiteral("link"));
    m_former->setToolTip(tr("Nodes that have left the ring or were removed"));
    m_former->setCheckable(true);
    m_trouble->setObjectName(QStringLiteral("nodesInTrouble"));
    m_trouble->setProperty("kind", QStringLiteral("link"));
    m_trouble->setToolTip(tr("Goes to the next node that is not up, or has a problem"));
    buildLayout();
    connect(m_trouble, &QPushButton::clicked, this, &NodePanel::selectNextInTrouble);
    connect(m_former, &QPushButton::toggled, this, &NodePanel::arrangeRows);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [this](const QModelIndex& index) {
                updateActions();
                if (index.isValid() && !m_selecting)
                    Q_EMIT nodeAsked(index.data().toString());
            });
    connect(m_view, &QListView::clicked, this,
            [this](const QModelIndex& index) { Q_EMIT nodeAsked(index.data().toString()); });
    connect(m_view, &QWidget::customContextMenuRequested, this, &NodePanel::showMenu);
    updateActions();
}

void NodePanel::buildLayout()
{
    m_elsewhere->setWordWrap(true);
    m_elsewhere->setContentsMargins(8, 0, 0, 0);
    // Two rows, because longer words than the English ones have no room in one.
    auto* buttons = new QGridLayout(m_buttons);
    buttons->setContentsMargins(0, 0, 0, 0);
    buttons->setSpacing(4);
    buttons->addWidget(makeButton(m_restart, QStringLiteral("small")), 0, 0, 1, 2);
    buttons->addWidget(makeButton(m_stop, QStringLiteral("small")), 1, 0);
    buttons->addWidget(makeButton(m_kill, QStringLiteral("danger")), 1, 1);
    m_remedyButton = makeButton(m_remedy, QStringLiteral("primary"));
    auto* heading = makeLabel(tr("NODES"), QStringLiteral("section"), this);
    heading->setContentsMargins(8, 0, 0, 4);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(10, 0, 10, 10);
    layout->setSpacing(4);
    layout->addWidget(heading);
    layout->addWidget(m_trouble, 0, Qt::AlignLeft);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_former, 0, Qt::AlignLeft);
    layout->addSpacing(4);
    layout->addWidget(m_remedyButton);
    layout->addWidget(m_elsewhere);
    layout->addWidget(m_buttons);
    layout->addStretch(0);
}

void NodePanel::buildActions()
{
    const auto make = [this](const QString& text, const QString& name, const QKeySequence& keys,
                             auto signal) {
        auto* action = new QAction(text, this);
        action->setObjectName(name);
        action->setShortcut(keys);
        action->setShortcutContext(Qt::WindowShortcut);
        connect(action, &QAction::triggered, this, [this, signal] { Q_EMIT(this->*signal)(selected()); });
        addAction(action);
        return action;
    };
    m_restart = make(tr("Restart"), QStringLiteral("restartNode"), QKeySequence(tr("Ctrl+Shift+R")),
                     &NodePanel::restartAsked);
    m_stop =
        make(tr("Stop"), QStringLiteral("stopNode"), QKeySequence(tr("Ctrl+Shift+S")), &NodePanel::stopAsked);
    m_kill =
        make(tr("Kill"), QStringLiteral("killNode"), QKeySequence(tr("Ctrl+Shift+K")), &NodePanel::killAsked);
    m_pause = new QAction(tr("Pause"), this);
    m_pause->setObjectName(QStringLiteral("pauseNode"));
    m_pause->setShortcut(QKeySequence(tr("Ctrl+Shift+P")));
    connect(m_pause, &QAction::triggered, this, [this] {
        const NodeRow* row = m_model->rowNamed(selected());
        Q_EMIT pauseAsked(selected(), row && row->state != NodeState::Paused);
    });
    addAction(m_pause);
    m_log =
        make(tr("Show its log"), QStringLiteral("nodeLog"), QKeySequence(tr("Ctrl+L")), &NodePanel::logAsked);
    m_remedy = make({}, QStringLiteral("remedy"), {}, &NodePanel::remedyAsked);
    m_leave = make(tr("Take it out of the ring…"), QStringLiteral("leaveRing"), {}, &NodePanel::leaveAsked);
    m_move = make(tr("Move it on the ring…"), QStringLiteral("moveOnRing"), {}, &NodePanel::moveAsked);
    m_remove = make(tr("Remove it for good…"), QStringLiteral("removeNode"), {}, &NodePanel::removeAsked);
    m_replace =
        make(tr("Replace it by a new node…"), QStringLiteral("replaceNode"), {}, &NodePanel::replaceAsked);
    m_add = new QAction(tr("Add a node…"), this);
    connect(m_add, &QAction::triggered, this, &NodePanel::addAsked);
    m_restartAll = new QAction(tr("Restart all nodes, one at a time…"), this);
    m_restartAll->setObjectName(QStringLiteral("restartAllNodes"));
    connect(m_restartAll, &QAction::triggered, this, &NodePanel::restartAllAsked);
    addAction(m_restartAll);
    m_stop->setToolTip(tr("Ends the node cleanly (Ctrl+Shift+S)"));
    m_kill->setToolTip(tr("Ends the node at once, as a crash would (Ctrl+Shift+K)"));
}

QPushButton* NodePanel::makeButton(QAction* action, const QString& kind)
{
    auto* button = new QPushButton(action->text(), this);
    button->setProperty("kind", kind);
    button->setObjectName(action->objectName() + QStringLiteral("Button"));
    const auto follow = [button, action] {
        button->setText(action->text());
        button->setToolTip(action->toolTip());
        button->setEnabled(action->isEnabled());
    };
    follow();
    connect(action, &QAction::changed, button, follow);
    connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return button;
}

void NodePanel::setRows(const QList<NodeRow>& rows, bool managesProcesses)
{
    m_manages = managesProcesses;
    m_model->setRows(rows);
    arrangeRows();
    m_buttons->setVisible(managesProcesses);
    updateActions();
}

// The selected node stays in the list, so that a node does not vanish while the user takes it off the ring.
int NodePanel::foldFormerMembers()
{
    const QString kept = selected();
    int former = 0;
    int shown = 0;
    for (int at = 0; at < m_model->rowCount(); ++at) {
        const NodeRow& row = m_model->rows().at(at);
        const bool isFolded = row.isFormer && !m_former->isChecked() && row.name != kept;
        if (isFolded != m_view->isRowHidden(at))
            m_view->setRowHidden(at, isFolded);
        former += row.isFormer ? 1 : 0;
        shown += isFolded ? 0 : 1;
    }
    m_former->setVisible(former > 0);
    m_former->setText(
        (m_former->isChecked() ? tr("Hide %1 former") : tr("Show %1 former")).arg(grouped(former)));
    return shown;
}

void NodePanel::arrangeRows()
{
    const int shown = foldFormerMembers();
    const bool isCompact =
        shown > mostAlwaysFull && shown * NodeDelegate::fullHeight > height() - aroundNodeList;
    m_delegate->setCompact(isCompact);
    m_elsewhere->setVisible(!m_manages && !isCompact);
    const auto troubled = std::count_if(m_model->rows().begin(), m_model->rows().end(), isInTrouble);
    m_trouble->setVisible(isCompact && troubled > 0);
    m_trouble->setText(tr("%1 to look at").arg(grouped(troubled)));
    // Make the list only as high as its rows, so that the buttons are directly below them.
    m_view->setMaximumHeight(shown * (isCompact ? NodeDelegate::compactHeight : NodeDelegate::fullHeight) +
                             2);
}

void NodePanel::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrangeRows();
}

void NodePanel::selectNextInTrouble()
{
    const QList<NodeRow>& rows = m_model->rows();
    const int current = m_model->indexOf(selected()).row();
    for (qsizetype step = 1; step <= rows.size(); ++step) {
        const QModelIndex next = m_model->index(static_cast<int>((current + step) % rows.size()));
        if (isInTrouble(rows.at(next.row()))) {
            m_view->setCurrentIndex(next);
            return m_view->scrollTo(next);
        }
    }
}

void NodePanel::select(const QString& name)
{
    m_selecting = true;
    const QModelIndex index = m_model->indexOf(name);
    if (index.isValid()) {
        m_view->setCurrentIndex(index);
    } else {
        m_view->selectionModel()->clear();
    }
    m_selecting = false;
    arrangeRows();
    updateActions();
}

QString NodePanel::selected() const
{
    const QModelIndex index = m_view->currentIndex();
    return index.isValid() && m_view->selectionModel()->isSelected(index) ? index.data().toString()
                                                                          : QString();
}

void NodePanel::updateActions()
{
    const NodeRow* row = m_model->rowNamed(selected());
    const bool stoppable = m_manages && row && canStop(*row);
    const bool startable = m_manages && row && canStart(*row);
    m_stop->setEnabled(stoppable);
    m_kill->setEnabled(stoppable);
    m_restart->setEnabled(stoppable || startable);
    m_restart->setText(startable ? tr("Start") : tr("Restart"));
    m_restart->setToolTip(startable ? tr("Starts the node again (Ctrl+Shift+R)")
                                    : tr("Ends the node cleanly and starts it again (Ctrl+Shift+R)"));
    m_pause->setEnabled(m_manages && row && canPause(*row));
    m_pause->setText(row && row->state == NodeState::Paused ? tr("Resume") : tr("Pause"));
    m_log->setEnabled(row != nullptr);
    m_add->setEnabled(m_manages);
    const Remedy remedy = row ? remedyFor(*row) : Remedy::None;
    m_remedy->setEnabled(remedy != Remedy::None);
    m_remedy->setText(remedyWords(remedy));
    m_remedy->setToolTip(plainToolTip(row ? adviceWords(*row) : QString()));
    m_remedyButton->setVisible(remedy != Remedy::None);
    m_leave->setEnabled(row && canLeave(*row));
    m_move->setEnabled(row && canLeave(*row));
    m_remove->setEnabled(row && canBeReplaced(*row));
    m_replace->setEnabled(m_manages && row && canBeReplaced(*row));
}

void NodePanel::showMenu(const QPoint& at)
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addActions({m_restart, m_stop, m_kill, m_pause});
    menu->addSeparator();
    for (QAction* change : {m_remedy, m_move, m_leave, m_replace, m_remove}) {
        if (change->isEnabled())
            menu->addAction(change);
    }
    menu->addSeparator();
    menu->addActions({m_log, m_add, m_restartAll});
    menu->popup(m_view->viewport()->mapToGlobal(at));
}

} // namespace ringmaster
