// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/causality/causality_view.h"

#include "ui/session/words.h"

#include <QDateTime>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

namespace ringmaster {

namespace {

constexpr double wordsWidth = 136;
constexpr double wordsHeight = 18;

QString timeOf(const CausalVertex& vertex)
{
    return QDateTime::fromMSecsSinceEpoch(vertex.writtenMs).toString(QStringLiteral("HH:mm:ss.zzz"));
}

QString aboutOf(const CausalVertex& vertex)
{
    return vertex.deleted ? CausalityView::tr("deleted · %1").arg(timeOf(vertex)) : timeOf(vertex);
}

} // namespace

CausalityView::CausalityView(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("What came after what"));
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
}

void CausalityView::setGraph(const CausalGraph& graph, bool withMerge)
{
    if (graph == m_graph && withMerge == m_withMerge)
        return;
    m_graph = graph;
    m_withMerge = withMerge;
    QStringList sentences;
    for (const auto& [earlier, later] : graph.edges)
        sentences.append(tr("%1 was read by the writer of %2")
                             .arg(graph.vertices.at(earlier).name, graph.vertices.at(later).name));
    setAccessibleDescription(sentences.join(QStringLiteral(". ")));
    updateGeometry();
    update();
}

void CausalityView::choose(const QString& dot)
{
    m_chosen = dot;
    for (const CausalVertex& vertex : std::as_const(m_graph.vertices)) {
        if (vertex.dot == dot)
            Q_EMIT chosenAt(geometryNow().at(vertex).toPoint());
    }
    update();
}

QSize CausalityView::sizeHint() const
{
    return {640, static_cast<int>(qMax(96.0, CausalGeometry::heightFor(m_graph)))};
}

QSize CausalityView::minimumSizeHint() const
{
    const int columns = geometryNow().columns;
    return {static_cast<int>(columns * (wordsWidth + 4)), sizeHint().height()};
}

void CausalityView::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const CausalGeometry geometry = geometryNow();
    paintEdges(painter, geometry);
    for (const CausalVertex& vertex : std::as_const(m_graph.vertices))
        paintVertex(painter, geometry.at(vertex), vertex);
    if (m_withMerge)
        paintMerge(painter, geometry);
}

void CausalityView::paintEdges(QPainter& painter, const CausalGeometry& geometry) const
{
    const Palette& palette = m_theme.palette();
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(palette.faint, 1.5));
    for (const auto& [earlier, later] : std::as_const(m_graph.edges))
        painter.drawPath(CausalGeometry::curve(geometry.at(m_graph.vertices.at(earlier)),
                                               geometry.at(m_graph.vertices.at(later))));
    for (const CausalVertex& vertex : std::as_const(m_graph.vertices)) {
        const QPointF at = geometry.at(vertex);
        if (vertex.hasOlder) {
            painter.setPen(QPen(palette.faint, 1.5, Qt::DotLine));
            painter.drawLine(at, at - QPointF(40, 0));
        }
        if (m_withMerge && vertex.isPresent) {
            painter.setPen(QPen(palette.accent, 1.5, Qt::DashLine));
            painter.drawPath(CausalGeometry::curve(at, geometry.merge()));
        }
    }
}

void CausalityView::paintVertex(QPainter& painter, QPointF at, const CausalVertex& vertex) const
{
    const Palette& palette = m_theme.palette();
    const QColor hue = vertex.node.isEmpty() ? palette.faint : palette.node(vertex.hue);
    painter.setPen(QPen(hue, 2));
    painter.setBrush(vertex.isPresent ? hue : palette.panel);
    painter.drawEllipse(at, CausalGeometry::radius, CausalGeometry::radius);
    if (vertex.dot == m_chosen) {
        painter.setPen(QPen(hasFocus() ? palette.accent : palette.secondary, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(at, CausalGeometry::radius + 4, CausalGeometry::radius + 4);
    }
    paintWords(painter, at, vertex.name, aboutOf(vertex));
}

void CausalityView::paintMerge(QPainter& painter, const CausalGeometry& geometry) const
{
    const Palette& palette = m_theme.palette();
    painter.setPen(QPen(palette.accent, 1.5, Qt::DashLine));
    painter.setBrush(palette.panel);
    painter.drawEllipse(geometry.merge(), CausalGeometry::radius, CausalGeometry::radius);
    paintWords(painter, geometry.merge(), tr("The merge"), tr("not written yet"));
}

void CausalityView::paintWords(QPainter& painter, QPointF at, const QString& name, const QString& about) const
{
    const Palette& palette = m_theme.palette();
    const QRectF above(at.x() - wordsWidth / 2, at.y() - CausalGeometry::radius - wordsHeight - 2, wordsWidth,
                       wordsHeight);
    const QRectF below(at.x() - wordsWidth / 2, at.y() + CausalGeometry::radius + 2, wordsWidth, wordsHeight);
    painter.setFont(m_theme.font(FontRole::Strong));
    painter.setPen(palette.text);
    painter.drawText(above, Qt::AlignCenter | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(name, Qt::ElideMiddle, int(wordsWidth)));
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(palette.secondary);
    painter.drawText(below, Qt::AlignCenter | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(about, Qt::ElideRight, int(wordsWidth)));
}

void CausalityView::mousePressEvent(QMouseEvent* event)
{
    const int vertex = geometryNow().vertexAt(m_graph, event->position());
    if (vertex >= 0)
        Q_EMIT versionAsked(m_graph.vertices.at(vertex).dot);
}

void CausalityView::keyPressEvent(QKeyEvent* event)
{
    const int step = event->key() == Qt::Key_Right ? 1 : event->key() == Qt::Key_Left ? -1 : 0;
    if (step == 0 || m_graph.vertices.isEmpty())
        return QWidget::keyPressEvent(event);
    qsizetype at = step > 0 ? -1 : m_graph.vertices.size();
    for (qsizetype i = 0; i < m_graph.vertices.size(); ++i) {
        if (m_graph.vertices.at(i).dot == m_chosen)
            at = i;
    }
    Q_EMIT versionAsked(
        m_graph.vertices.at(qBound<qsizetype>(0, at + step, m_graph.vertices.size() - 1)).dot);
}

void CausalityView::focusInEvent(QFocusEvent* event)
{
    QWidget::focusInEvent(event);
    update();
}

void CausalityView::focusOutEvent(QFocusEvent* event)
{
    QWidget::focusOutEvent(event);
    update();
}

} // namespace ringmaster
