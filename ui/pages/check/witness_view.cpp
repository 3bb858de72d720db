// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/check/witness_view.h"

#include "ui/session/words.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/row_painting.h"

#include <QPainter>
#include <QPainterPath>

namespace ringmaster {

namespace {

constexpr double clientNamesWidth = 72;
constexpr double clientLaneHeight = 54;
constexpr double stepBarHeight = 28;

double clientLaneY(size_t lane)
{
    return clientLaneHeight * static_cast<double>(lane) + stepBarHeight / 2 + 2;
}

} // namespace

WitnessView::WitnessView(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setAccessibleName(tr("Timeline of the operations that show the violation"));
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
}

void WitnessView::setWitness(const check::Witness& witness, const NodeHues& hues)
{
    m_witness = witness;
    m_geometry = witnessGeometry(witness.steps);
    m_hues = hues;
    setFixedHeight(static_cast<int>(clientLaneHeight) * static_cast<int>(m_geometry.clients.size()));
    update();
}

QRectF WitnessView::barBox(size_t step) const
{
    const WitnessBar& bar = m_geometry.bars[step];
    const double length = width() - clientNamesWidth - 2;
    return {clientNamesWidth + bar.left * length, clientLaneY(size_t(bar.lane)) - stepBarHeight / 2,
            (bar.right - bar.left) * length, stepBarHeight};
}

QString WitnessView::barWords(const check::Step& step)
{
    const QString replaced = step.replaces.join(QStringLiteral(", "));
    if (step.kind == history::OpKind::Delete)
        return tr("delete %1").arg(replaced);
    if (step.kind == history::OpKind::Write)
        return replaced.isEmpty() ? tr("write %1").arg(step.value)
                                  : tr("write %1 over %2").arg(step.value, replaced);
    return step.returned.isEmpty() ? tr("read: absent")
                                   : tr("read: %1").arg(step.returned.join(QStringLiteral(", ")));
}

void WitnessView::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    paintLanes(painter);
    for (size_t i = 0; i < m_witness.steps.size(); ++i) {
        if (const std::optional<int> basedOn = m_witness.steps[i].basedOn)
            paintArrow(painter, barBox(size_t(*basedOn)), barBox(i));
    }
    for (size_t i = 0; i < m_witness.steps.size(); ++i)
        paintStep(painter, i);
}

void WitnessView::paintLanes(QPainter& painter) const
{
    const Palette& palette = m_theme.palette();
    painter.setFont(m_theme.font(FontRole::Secondary));
    for (size_t lane = 0; lane < m_geometry.clients.size(); ++lane) {
        const double y = clientLaneY(lane);
        painter.setPen(palette.hairline);
        painter.drawLine(QPointF(clientNamesWidth, y), QPointF(width(), y));
        painter.setPen(palette.secondary);
        paintCut(painter, QRectF(0, y - 10, clientNamesWidth - 4, 20).toRect(), Qt::AlignLeft,
                 tr("Client %1").arg(m_geometry.clients[lane] + 1));
    }
}

// A context stays with its client, so both bars are on one lane.
void WitnessView::paintArrow(QPainter& painter, const QRectF& from, const QRectF& to) const
{
    const QPointF tip(to.left() - 1, to.center().y());
    painter.setPen(QPen(m_theme.palette().secondary, 1.5));
    painter.drawLine(QPointF(from.right(), from.center().y()), tip - QPointF(2, 0));
    QPainterPath head(tip);
    head.lineTo(tip + QPointF(-8, -4));
    head.lineTo(tip + QPointF(-8, 4));
    painter.fillPath(head, m_theme.palette().secondary);
}

void WitnessView::paintStep(QPainter& painter, size_t index) const
{
    const Palette& palette = m_theme.palette();
    const check::Step& step = m_witness.steps[index];
    const bool isOffender = index == size_t(m_witness.offender);
    const bool isAnswered = step.outcome == history::Outcome::Acknowledged;
    const QRectF box = barBox(index);
    painter.setPen(QPen(isOffender ? palette.bad : palette.faint, isOffender ? 2 : 1,
                        isAnswered ? Qt::SolidLine : Qt::DashLine));
    painter.setBrush(isOffender ? mixed(palette.bad, palette.panel, 0.08) : palette.background);
    painter.drawRoundedRect(box, 6, 6);
    painter.setFont(m_theme.font(isOffender ? FontRole::Strong : FontRole::Body));
    painter.setPen(isOffender ? palette.badText : palette.text);
    paintCut(painter, box.adjusted(8, 0, -4, 0).toRect(), Qt::AlignLeft,
             QStringLiteral("%1. %2").arg(QString::number(index + 1), visibleText(barWords(step))));

    const QRectF below(box.left(), box.bottom() + 2, box.width(), 18);
    drawNodeSign(painter, QRectF(below.left() + 2, below.center().y() - 5, 10, 10), palette,
                 m_hues.hueOf(step.node), NodeSign::Solid, palette.panel);
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(palette.secondary);
    paintCut(painter, below.adjusted(16, 0, 0, 0).toRect(), Qt::AlignLeft,
             tr("%1, at %2").arg(visibleText(step.node), latencyWords(step.beganMs)));
}

} // namespace ringmaster
