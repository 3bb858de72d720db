// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/scene_buttons.h"

#include "ui/session/faults/fault_watch.h"

#include <QPushButton>

namespace ringmaster {
namespace {

constexpr qsizetype mostStartButtons = 4;
constexpr qsizetype mostWithStarts = 12; // nodes; among more, a button would cover a neighbour

void showAt(QPushButton* button, bool isShown, QPoint topLeft)
{
    if (!isShown && button->hasFocus())
        button->parentWidget()->setFocus(Qt::OtherFocusReason);
    button->setVisible(isShown);
    button->setGeometry({topLeft, button->sizeHint()});
}

} // namespace

SceneButtons::SceneButtons(SceneView& view, const PageContext& context)
    : QObject(&view)
    , m_view(view)
    , m_context(context)
    , m_kill(makeButton(QStringLiteral("killInPicture"), tr("Kill"), QStringLiteral("danger")))
    , m_menu(makeButton(QStringLiteral("menuInPicture"), QStringLiteral("···"), QStringLiteral("small")))
    , m_heal(makeButton(QStringLiteral("healInPicture"), tr("Heal"), QStringLiteral("primary")))
    , m_startAll(makeButton(QStringLiteral("startAllInPicture"), tr("Start all"), QStringLiteral("primary")))
{
    m_kill->setToolTip(tr("Ends the node at once, as a crash would (Ctrl+Shift+K)"));
    m_menu->setToolTip(tr("Stop, pause, isolate, leave, and more (Return)"));
    for (qsizetype i = 0; i < mostStartButtons; ++i) {
        m_starts.append(makeButton(QStringLiteral("startInPicture"), tr("Start"), QStringLiteral("primary")));
        connect(m_starts.last(), &QPushButton::clicked, this, [this, i] {
            const QString name = m_startable.value(i);
            const ShownNode* node = m_view.scene().node(name);
            if (node != nullptr)
                m_context.commandNode(node->state == NodeState::Paused ? NodeAct::Resume : NodeAct::Start,
                                      name);
        });
    }
    connect(m_kill, &QPushButton::clicked, this,
            [this] { m_context.commandNode(NodeAct::Kill, QString(m_chosen)); });
    connect(m_menu, &QPushButton::clicked, this, [this] {
        m_context.showNodeMenu(QString(m_chosen), m_menu->mapToGlobal(m_menu->rect().bottomLeft()));
    });
    connect(m_heal, &QPushButton::clicked, &context.session.faults(), &FaultWatch::healCuts);
    connect(m_startAll, &QPushButton::clicked, this, [this] { m_context.startAll(); });
    connect(&view, &SceneView::arranged, this, &SceneButtons::arrange);
    connect(&context.session.faults(), &FaultWatch::changed, this, &SceneButtons::arrangeHeal);
    connect(&view.player(), &ScenePlayer::moved, this, [this] {
        if (std::exchange(m_wasLive, m_view.player().isLive()) != m_wasLive)
            arrange();
    });
}

QPushButton* SceneButtons::makeButton(const QString& name, const QString& text, const QString& kind)
{
    auto* button = new QPushButton(text, &m_view);
    button->setObjectName(name);
    button->setProperty("kind", kind);
    button->setFocusPolicy(Qt::TabFocus);
    button->setCursor(Qt::ArrowCursor);
    button->hide();
    return button;
}

void SceneButtons::arrange()
{
    arrangeStarts();
    arrangeChosen();
    arrangeHeal();
}

QPoint SceneButtons::above(const QString& node, QSize size) const
{
    const QRectF box = m_view.places().boxOf(node);
    return QPointF(box.center().x() - size.width() / 2.0, box.top() - 8 - size.height()).toPoint();
}

// Start stays as long as its node is down, so it takes the foot of a whole card, and covers no neighbour.
QPoint SceneButtons::placeOfStart(const QString& node, QSize size) const
{
    const CardFormat& card = m_view.places().card;
    return above(node, size) + QPointF(0, card.hasNote() ? card.sizeWithNote().height() + 8 : 0).toPoint();
}

void SceneButtons::arrangeStarts()
{
    const QList<ShownNode>& nodes = m_view.scene().nodes;
    const bool isLive = m_view.player().isLive();
    const bool noneRuns = nodes.size() > 1 && std::ranges::all_of(nodes, &ShownNode::canStart);
    m_startable.clear();
    for (const ShownNode& node : nodes) {
        const bool isChosen = node.name == m_view.hoveredNode() || node.name == m_view.marks().node;
        if (node.canStart && isLive && (isChosen || (nodes.size() <= mostWithStarts && !noneRuns)))
            m_startable.insert(isChosen && m_startable.size() >= mostStartButtons ? 0 : m_startable.size(),
                               node.name);
    }
    for (qsizetype i = 0; i < m_starts.size(); ++i) {
        const ShownNode* node = m_view.scene().node(m_startable.value(i));
        QPushButton* button = m_starts.at(i);
        button->setText(node != nullptr && node->state == NodeState::Paused ? tr("Resume") : tr("Start"));
        button->setAccessibleName(tr("%1 %2").arg(button->text(), m_startable.value(i)));
        showAt(button, node != nullptr, placeOfStart(m_startable.value(i), button->sizeHint()));
    }
    const QSize size = m_startAll->sizeHint();
    showAt(m_startAll, noneRuns && isLive,
           m_view.places().layout.ring.centre.toPoint() - QPoint(size.width(), size.height()) / 2);
}

void SceneButtons::arrangeChosen()
{
    m_chosen = m_view.hoveredNode().isEmpty() ? m_view.marks().node : m_view.hoveredNode();
    const ShownNode* node = m_view.player().isLive() ? m_view.scene().node(m_chosen) : nullptr;
    const bool hasKill = node != nullptr && node->canKill;
    const QSize kill = hasKill ? m_kill->sizeHint() + QSize(4, 0) : QSize(0, 0);
    QPoint at = above(m_chosen, m_menu->sizeHint() + QSize(kill.width(), 0));
    m_kill->setAccessibleName(tr("Kill %1").arg(m_chosen));
    m_menu->setAccessibleName(tr("Menu of %1").arg(m_chosen));
    showAt(m_kill, hasKill, at);
    at.rx() += kill.width();
    if (const QPushButton* start = m_starts.value(m_startable.indexOf(m_chosen)))
        at = {start->geometry().right() + 5,
              start->geometry().center().y() - m_menu->sizeHint().height() / 2 + 1};
    showAt(m_menu, node != nullptr, at);
}

void SceneButtons::arrangeHeal()
{
    const SceneGeometry& places = m_view.places();
    const QList<Fault> faults = m_context.session.faults().board().faults();
    const bool isCutOnPurpose =
        std::ranges::any_of(faults, [](const Fault& fault) { return fault.link.isCut; });
    const bool showsCut = !places.tears.isEmpty() || !m_view.scene().cutLinks.isEmpty();
    const QPointF centre = showsCut ? m_view.labels().heal : QPointF();
    const QSize size = m_heal->sizeHint();
    showAt(m_heal, showsCut && isCutOnPurpose && m_view.player().isLive(),
           centre.toPoint() - QPoint(size.width(), size.height()) / 2);
}

} // namespace ringmaster
