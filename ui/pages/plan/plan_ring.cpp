// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/plan_ring.h"

#include "ui/pages/plan/scene_painter.h"
#include "ui/session/words.h"
#include "ui/widgets/scene/node_card.h"

#include <QApplication>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

namespace ringmaster {

PlanRing::PlanRing(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setMinimumSize(300, 300);
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    connect(&theme, &Theme::changed, this, [this] {
        m_rings = {};
        update();
    });
    describe();
}

void PlanRing::setScene(const PlanScene& scene)
{
    if (scene == m_scene)
        return;
    m_scene = scene;
    m_rings = {};
    describe();
}

void PlanRing::setWords(const PlanSummary& words)
{
    if (std::exchange(m_words, words) == words)
        return;
    setAccessibleDescription(QStringList{words.above, words.headline, words.below}.join(u'\n').trimmed());
    update();
}

void PlanRing::setEditable(bool isEditable)
{
    if (std::exchange(m_isEditable, isEditable) == isEditable)
        return;
    m_drag.reset();
    update();
}

void PlanRing::choose(const QString& node)
{
    if (node != m_choice.node)
        m_choice = {node};
    describe();
}

const SceneNode* PlanRing::chosen() const
{
    const SceneNode* node = m_scene.node(m_choice.node);
    return node != nullptr && node->role != SceneNode::Role::Ghost ? node : nullptr;
}

void PlanRing::setChoice(const SceneChoice& choice)
{
    m_choice = choice;
    describe();
    Q_EMIT nodeChosen(choice.node);
}

// Tells screen readers what is chosen, and repaints.
void PlanRing::describe()
{
    const std::optional<Slot> token = shownToken(m_scene, m_choice.node, m_choice);
    setAccessibleName(token
                          ? tr("The planned ring; %1, token at slot %2").arg(m_choice.node).arg(token->value)
                          : tr("The planned ring"));
    update();
}

void PlanRing::paintEvent(QPaintEvent*)
{
    const SceneLayout places = sceneLayout();
    if (const QSize pixels = size() * devicePixelRatioF(); m_rings.size() != pixels) {
        m_rings = QPixmap(pixels);
        m_rings.setDevicePixelRatio(devicePixelRatioF());
        m_rings.fill(Qt::transparent);
        QPainter cache(&m_rings);
        drawSceneRings(cache, places, m_scene, m_theme);
    }
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.drawPixmap(0, 0, m_rings);
    drawPlanSummary(painter, places, wordsNow(), m_theme);
    const Palette& palette = m_theme.palette();
    const QString node = m_isEditable && chosen() != nullptr ? m_choice.node : QString();
    if (const std::optional<Slot> token = shownToken(m_scene, node, m_choice))
        drawChosenToken(painter, places, m_scene, node, *token, hasFocus() ? palette.accent : palette.faint);
    drawSceneNodes(painter, places, m_scene, node, m_theme);
    const bool isDragging = m_drag && m_drag->hasMoved;
    if (!m_scene.ghost.name.isEmpty() && !(isDragging && m_drag->node.name == m_scene.ghost.name)) {
        TextCard ghost = nodeCard(m_scene.ghost, m_scene.cluster, places.ghostFormat, m_theme);
        ghost.moveTo(places.ghost.topLeft());
        ghost.paint(painter);
    }
    if (isDragging)
        paintDrag(painter, *m_drag);
    if (hasFocus() && (!m_isEditable || chosen() == nullptr))
        painter.strokePath(places.now.arc({0, 1}, places.now.inner - 4), palette.accent);
}

void PlanRing::paintDrag(QPainter& painter, const Drag& drag) const
{
    const SceneLayout places = sceneLayout();
    if (dropOf(drag) == Drop::MoveToken) {
        const double from = (drag.token->value + 1.0) / slotCount;
        const double length = static_cast<qint16>(slotOf(drag).value - drag.token->value) / double(slotCount);
        return painter.strokePath(places.after.arc({from, length}, places.after.outer + 5),
                                  QPen(m_theme.palette().accent, 4));
    }
    const ShownNode* member = m_scene.cluster.node(drag.node.name);
    TextCard card = nodeCard(member ? *member : m_scene.ghost, m_scene.cluster, places.ghostFormat, m_theme);
    card.moveTo(boxAround(drag.pointer, card.size()).topLeft());
    card.paint(painter);
}

PlanSummary PlanRing::wordsNow() const
{
    if (!m_drag || !m_drag->hasMoved)
        return m_words;
    const SceneNode& node = m_drag->node;
    switch (dropOf(*m_drag)) {
    case Drop::Add:
        return {tr("Release to"), tr("add %1").arg(node.name), tr("It chooses its own tokens")};
    case Drop::Toggle:
        return {tr("Release to"),
                (node.role == SceneNode::Role::Departs ? tr("keep %1") : tr("take %1 out")).arg(node.name)};
    case Drop::MoveToken:
        return {tr("Release to"), tr("move a token of %1").arg(node.name),
                tr("from slot %1 to %2").arg(grouped(m_drag->token->value), grouped(slotOf(*m_drag).value))};
    case Drop::Nothing:
        break;
    }
    return m_words;
}

std::optional<PlanRing::Drag> PlanRing::dragFrom(QPointF point) const
{
    const SceneLayout places = sceneLayout();
    QString name = places.ghost.contains(point) ? m_scene.ghost.name : places.seats.nodeAt(point);
    std::optional<Slot> token;
    if (const std::optional<Slot> slot = places.after.slotAt(point); slot && !m_scene.after.isEmpty()) {
        const RingSpan& span = m_scene.after.spans.at(m_scene.after.spanAt(*slot));
        name = m_scene.after.members.at(span.member).name;
        token = span.range.last;
    }
    const SceneNode* node = m_isEditable ? m_scene.node(name) : nullptr;
    return node ? std::optional(Drag{*node, token, point, point}) : std::nullopt;
}

PlanRing::Drop PlanRing::dropOf(const Drag& drag) const
{
    const bool isGhost = drag.node.role == SceneNode::Role::Ghost;
    if (!drag.hasMoved)
        return isGhost ? Drop::Add : Drop::Nothing;
    const bool isOff = sceneLayout().isOffRing(drag.pointer);
    if (drag.token)
        return isOff ? Drop::Toggle : Drop::MoveToken;
    if (isGhost)
        return isOff ? Drop::Nothing : Drop::Add;
    return isOff == (drag.node.role == SceneNode::Role::Departs) ? Drop::Nothing : Drop::Toggle;
}

Slot PlanRing::slotOf(const Drag& drag) const
{
    return m_scene.freeSlotFrom(sceneLayout().slotToward(drag.pointer), 1);
}

void PlanRing::mousePressEvent(QMouseEvent* event)
{
    const std::optional<Drag> drag = dragFrom(event->position());
    if (event->button() != Qt::LeftButton || !drag)
        return;
    m_drag = drag;
    if (drag->node.role != SceneNode::Role::Ghost)
        setChoice({drag->node.name, drag->token});
}

void PlanRing::mouseMoveEvent(QMouseEvent* event)
{
    if (!m_drag)
        return setCursor(dragFrom(event->position()) ? Qt::OpenHandCursor : Qt::ArrowCursor);
    m_drag->pointer = event->position();
    m_drag->hasMoved |=
        (m_drag->pointer - m_drag->start).manhattanLength() >= QApplication::startDragDistance();
    setCursor(Qt::ClosedHandCursor);
    update();
}

void PlanRing::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || !m_drag)
        return;
    mouseMoveEvent(event);
    const Drag drag = *std::exchange(m_drag, std::nullopt);
    const QString& node = drag.node.name;
    unsetCursor();
    switch (dropOf(drag)) {
    case Drop::Add:
        m_choice = {node, drag.hasMoved ? std::optional(slotOf(drag)) : std::nullopt};
        return Q_EMIT addAsked();
    case Drop::Toggle:
        return Q_EMIT toggleAsked(node);
    case Drop::MoveToken:
        m_choice.near = slotOf(drag);
        return Q_EMIT tokenMoveAsked(node, *drag.token, *m_choice.near);
    case Drop::Nothing:
        break;
    }
}

void PlanRing::keyPressEvent(QKeyEvent* event)
{
    const int key = m_isEditable ? event->key() : Qt::Key_unknown;
    const bool isSideways = key == Qt::Key_Left || key == Qt::Key_Right;
    const int direction = key == Qt::Key_Right || key == Qt::Key_Down ? 1 : -1;
    if (key == Qt::Key_Escape && m_drag) {
        m_drag.reset();
        update();
    } else if (isSideways && event->modifiers().testFlag(Qt::ShiftModifier)) {
        shiftToken(direction * (event->modifiers().testFlag(Qt::ControlModifier) ? 1 : slotsEachKeyPress));
    } else if (isSideways) {
        chooseNextNode(direction);
    } else if (key == Qt::Key_Up || key == Qt::Key_Down) {
        chooseNextToken(direction);
    } else if (key == Qt::Key_Insert || key == Qt::Key_Plus) {
        Q_EMIT addAsked();
    } else if ((key == Qt::Key_Delete || key == Qt::Key_Minus) && chosen() != nullptr) {
        Q_EMIT toggleAsked(QString(m_choice.node));
    } else {
        QWidget::keyPressEvent(event);
    }
}

void PlanRing::chooseNextNode(int direction)
{
    QStringList names;
    for (const SceneNode& node : std::as_const(m_scene.nodes)) {
        if (node.role != SceneNode::Role::Ghost)
            names.append(node.name);
    }
    if (names.isEmpty())
        return;
    const qsizetype at = names.indexOf(m_choice.node);
    setChoice({names.at(at < 0 ? 0 : (at + direction + names.size()) % names.size())});
}

void PlanRing::chooseNextToken(int direction)
{
    const std::optional<Slot> token = shownToken(m_scene, m_choice.node, m_choice);
    if (!token)
        return chooseNextNode(direction);
    const QList<Slot>& tokens = chosen()->tokens;
    setChoice(
        {m_choice.node, tokens.at((tokens.indexOf(*token) + direction + tokens.size()) % tokens.size())});
}

void PlanRing::shiftToken(int slots)
{
    const std::optional<Slot> token = shownToken(m_scene, m_choice.node, m_choice);
    if (!token)
        return;
    m_choice.near =
        m_scene.freeSlotFrom(Slot{static_cast<quint16>(token->value + slots)}, slots > 0 ? 1 : -1);
    Q_EMIT tokenMoveAsked(QString(m_choice.node), *token, *m_choice.near);
}

} // namespace ringmaster
