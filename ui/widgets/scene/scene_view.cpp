// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/scene_view.h"

#include "ui/theme/style_sheet.h"
#include "ui/widgets/scene/motion_painter.h"
#include "ui/widgets/scene/scene_painter.h"
#include "ui/widgets/scene/scene_signs.h"

#include <QContextMenuEvent>
#include <QPainter>
#include <QToolTip>

namespace ringmaster {
namespace {

constexpr int easingMs = 280;
constexpr qsizetype mostDescribed = 16; // nodes; of more, a screen reader hears only the selected one
constexpr double shortestCut = 70;      // pixels; a shorter drag was a click
constexpr double hoverMargin = 46;      // around a hovered node, so that the pointer can reach its buttons

} // namespace

SceneView::SceneView(const Theme& theme, QWidget* parent)
    : RingWidget(theme, parent)
    , m_theme(theme)
{
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAccessibleName(tr("The cluster: its ring and its nodes"));
    m_easing.setStartValue(0.0);
    m_easing.setEndValue(1.0);
    m_easing.setDuration(easingMs);
    m_easing.setEasingCurve(QEasingCurve::InOutCubic);
    connect(&m_easing, &QVariantAnimation::valueChanged, this, [this] {
        m_isStillCurrent = m_isStillCurrent && !m_stillBefore.isNull();
        update();
    });
    connect(&m_easing, &QVariantAnimation::finished, this, [this] {
        m_stillBefore = {};
        redraw();
    });
    connect(&m_player, &ScenePlayer::moved, this, &SceneView::follow);
}

void SceneView::follow()
{
    if (m_player.scene() != m_scene)
        setScene(m_player.scene());
    const bool hasMotion = !m_player.playing().isEmpty() || !m_scene.streams.isEmpty();
    if ((std::exchange(m_hadMotion, hasMotion) || hasMotion) && m_player.shownMs() != m_paintedMs)
        update();
}

void SceneView::setScene(const ClusterScene& scene)
{
    const SceneGeometry places = SceneGeometry::of(scene, layoutNow());
    const bool moves = places.centres != m_places.centres;
    const bool mayEase = isVisible() && !m_theme.isMotionReduced() && !m_scene.nodes.isEmpty();
    if (mayEase && (moves || !haveSameStates(scene, m_scene))) {
        m_placesBefore = placesNow();
        m_stillBefore = m_placesBefore.centres == places.centres ? m_still : QPixmap();
        m_easing.stop();
        m_easing.start();
    }
    m_scene = scene;
    m_places = places;
    setPicture(scene.ring);
    describe();
    redraw();
}

void SceneView::redraw()
{
    m_isStillCurrent = false;
    m_labelsAtPlaces.reset();
    update();
    Q_EMIT arranged();
}

QStringList SceneView::nodeNames() const
{
    QStringList names;
    for (const ShownNode& node : m_scene.nodes)
        names.append(node.name);
    return names;
}

QString SceneView::description() const
{
    QStringList words{RingWidget::description()};
    for (const SceneSide& side : m_scene.sides) {
        for (const RingLine& line : side.statement)
            words.append(tr("%1. %2").arg(groupWords(side.members), line.text));
    }
    for (const ShownNode& node : m_scene.nodes) {
        if (m_scene.nodes.size() <= mostDescribed || node.name == marks().node)
            words.append(nodeWords(node));
    }
    for (const ShownClient& client : m_scene.clients)
        words.append(
            nodeWords({.name = client.name, .caption = client.told.value(0), .copies = client.holds}));
    return words.join(QStringLiteral(". "));
}

SceneGeometry SceneView::placesNow() const
{
    const bool isEasing = m_easing.state() == QAbstractAnimation::Running;
    return isEasing ? m_places.comingFrom(m_placesBefore, m_easing.currentValue().toDouble()) : m_places;
}

SceneLabels SceneView::labelsAt(SceneGeometry places) const
{
    places.layout = layoutNow(); // its lens follows the selected key
    return SceneLabels::of(m_scene, places, marks(), m_theme);
}

const SceneLabels& SceneView::labels() const
{
    return m_labelsAtPlaces ? *m_labelsAtPlaces : m_labelsAtPlaces.emplace(labelsAt(m_places));
}

void SceneView::paintStanding(QPainter& painter)
{
    const SceneGeometry places = placesNow();
    m_labels = m_easing.state() == QAbstractAnimation::Running ? labelsAt(places) : labels();
    paintRing(painter, m_labels.ring,
              [&] { paintScene(painter, m_scene, places, m_labels, marks().node, m_theme); });
}

void SceneView::paintMoving(QPainter& painter) const
{
    SceneGeometry places = placesNow();
    places.layout = layoutNow();
    paintMotion(painter,
                {.scene = m_scene,
                 .geometry = places,
                 .labels = m_labels,
                 .playing = m_player.playing(),
                 .ms = m_player.shownMs()},
                m_theme);
}

void SceneView::paintTo(QPainter& painter)
{
    m_easing.setCurrentTime(easingMs);
    paintStanding(painter);
    paintMoving(painter);
}

void SceneView::paintStill()
{
    const QSize pixels = size() * devicePixelRatioF();
    if (m_still.size() != pixels) {
        m_still = QPixmap(pixels);
        m_still.fill(m_theme.palette().background);
    }
    m_still.setDevicePixelRatio(devicePixelRatioF());
    QPainter painter(&m_still);
    paintStanding(painter);
    m_isStillCurrent = true;
}

void SceneView::paintEvent(QPaintEvent*)
{
    if (!m_isStillCurrent || m_still.size() != size() * devicePixelRatioF())
        paintStill();
    QPainter painter(this);
    painter.drawPixmap(0, 0, m_still);
    if (!m_stillBefore.isNull()) {
        painter.setOpacity(1 - m_easing.currentValue().toDouble());
        painter.drawPixmap(0, 0, m_stillBefore);
        painter.setOpacity(1);
    }
    paintHover(painter, m_labels.ring);
    m_paintedMs = m_player.shownMs();
    paintMoving(painter);
    if (isCutting())
        paintCut(painter);
}

bool SceneView::isCutting() const
{
    return m_cut && m_cut->length() >= shortestCut;
}

void SceneView::paintCut(QPainter& painter) const
{
    const QLineF cut = m_cut.value_or(QLineF());
    const QColor colour = m_theme.palette().bad;
    const double far = (width() + height()) / cut.length();
    painter.setPen(QPen(colour, 1, Qt::DotLine));
    painter.drawLine(cut.pointAt(-far), cut.pointAt(far));
    painter.setPen(QPen(colour, 2.5, Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(cut);
    const QStringList side = nodesCutOff(m_scene, m_places, cut);
    painter.setBrush(Qt::NoBrush);
    for (const QString& node : side)
        painter.drawPath(m_places.outlineOf(node, 5));
    const RingLine words = side.isEmpty() ? RingLine{tr("Draw the line between nodes")}
                                          : RingLine{tr("Cuts off %1").arg(groupWords(side)), Health::Bad};
    if (const auto box =
            LabelRoom(rect()).place(spotsAround({cut.p2(), 11}, pillSize(words.text, m_theme), {0, -1}, 32)))
        drawPill(painter, *box, words, m_theme);
}

bool SceneView::event(QEvent* event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        if (const ShownNode* node = m_scene.node(m_places.nodeAt(help->pos()))) {
            QToolTip::showText(help->globalPos(), plainToolTip(nodeWords(*node)), this);
            return true;
        }
    }
    return RingWidget::event(event);
}

void SceneView::resizeEvent(QResizeEvent* event)
{
    RingWidget::resizeEvent(event);
    m_easing.stop();
    m_stillBefore = {};
    m_places = SceneGeometry::of(m_scene, layoutNow());
    redraw();
}

void SceneView::showEvent(QShowEvent* event)
{
    RingWidget::showEvent(event);
    m_player.setWatched(true);
    Q_EMIT arranged();
}

void SceneView::hideEvent(QHideEvent* event)
{
    RingWidget::hideEvent(event);
    m_player.setWatched(false);
}

void SceneView::mousePressEvent(QMouseEvent* event)
{
    const QPointF at = event->position();
    const bool turnsRing = !view().isWhole() &&
                           QLineF(at, m_places.layout.ring.centre).length() > m_places.layout.ring.inner - 8;
    if (event->button() == Qt::LeftButton && m_scene.canCut && m_player.isLive() && !turnsRing)
        m_cut = QLineF(at, at);
    RingWidget::mousePressEvent(event);
}

void SceneView::mouseMoveEvent(QMouseEvent* event)
{
    const QPointF at = event->position();
    if (m_cut) {
        m_cut->setP2(at);
        setHovered({});
        return update();
    }
    RingWidget::mouseMoveEvent(event);
    const QString node = m_places.nodeAt(at);
    if (!node.isEmpty() || !m_places.covers(m_places.centres.value(m_hovered), at, hoverMargin))
        setHovered(node);
    setCursor(node.isEmpty() && marks().hovered < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor);
}

void SceneView::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return;
    const bool hasCut = isCutting();
    const QLineF cut = std::exchange(m_cut, std::nullopt).value_or(QLineF());
    const QString node = m_places.nodeAt(event->position());
    update();
    if (!hasCut && node.isEmpty())
        return RingWidget::mouseReleaseEvent(event);
    letGo();
    if (!hasCut)
        Q_EMIT nodeAsked(node);
    else if (const QStringList side = nodesCutOff(m_scene, m_places, cut); !side.isEmpty())
        Q_EMIT cutAsked(side);
}

void SceneView::contextMenuEvent(QContextMenuEvent* event)
{
    askForMenu(event->reason() == QContextMenuEvent::Mouse ? m_places.nodeAt(event->pos()) : marks().node);
}

void SceneView::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && m_cut) {
        m_cut.reset();
        letGo();
        update();
    } else if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        askForMenu(marks().node);
    } else {
        RingWidget::keyPressEvent(event);
    }
}

void SceneView::leaveEvent(QEvent* event)
{
    RingWidget::leaveEvent(event);
    setHovered({});
}

void SceneView::setHovered(const QString& node)
{
    if (std::exchange(m_hovered, node) != node)
        Q_EMIT arranged();
}

void SceneView::askForMenu(const QString& node)
{
    if (m_places.centres.contains(node))
        Q_EMIT nodeMenuAsked(node, mapToGlobal(m_places.boxOf(node).topRight()).toPoint());
}

} // namespace ringmaster
