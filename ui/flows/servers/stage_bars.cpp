// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/stage_bars.h"

#include "ui/theme/row_painting.h"

#include <QPainter>

namespace ringmaster {
namespace {

constexpr int stageBarsHeight = 28;
constexpr double stageBarHeight = 5;

QString stageLabel(const JobStage& stage)
{
    const QString name = subjectWords(stage.subject);
    if (stage.state == JobStep::State::Done)
        return name + QStringLiteral(" ✓");
    if (stage.state == JobStep::State::Failed)
        return name + QStringLiteral(" ✗");
    return stage.state == JobStep::State::Running ? name + QStringLiteral(" …") : name;
}

// Returns the colours of the bar and of the label.
std::pair<QColor, QColor> stageColours(JobStep::State state, const Palette& palette)
{
    switch (state) {
    case JobStep::State::Done:
        return {palette.good, palette.goodText};
    case JobStep::State::Failed:
        return {palette.bad, palette.badText};
    case JobStep::State::Running:
        return {palette.accent, palette.accentText};
    case JobStep::State::Waiting:
        break;
    }
    return {palette.accent, palette.secondary};
}

} // namespace

StageBars::StageBars(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setFixedHeight(stageBarsHeight);
    hide();
}

void StageBars::setStages(const QList<JobStage>& stages)
{
    if (std::exchange(m_stages, stages) == stages)
        return;
    QStringList labels;
    for (const JobStage& stage : stages)
        labels.append(stageLabel(stage));
    setAccessibleDescription(labels.join(QStringLiteral(", ")));
    setVisible(!stages.isEmpty());
    update();
}

void StageBars::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(m_theme.font(FontRole::Secondary));
    const double gap = m_stages.size() > 24 ? 1 : 6;
    const double pitch = (width() + gap) / static_cast<double>(std::max<qsizetype>(m_stages.size(), 1));
    QRectF bar(0, 1, pitch - gap, stageBarHeight);
    for (const JobStage& stage : std::as_const(m_stages)) {
        const auto [fill, text] = stageColours(stage.state, m_theme.palette());
        const bool isInStep = stage.state == JobStep::State::Running || stage.state == JobStep::State::Failed;
        const double share = (stage.done + (isInStep ? 0.5 : 0)) / stage.steps;
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_theme.palette().hairline);
        painter.drawRoundedRect(bar, stageBarHeight / 2, stageBarHeight / 2);
        painter.setBrush(fill);
        painter.drawRoundedRect(QRectF(bar.topLeft(), QSizeF(bar.width() * share, stageBarHeight)),
                                stageBarHeight / 2, stageBarHeight / 2);
        painter.setPen(text);
        paintCut(painter, QRectF(bar.left(), 10, bar.width(), height() - 10).toRect(), Qt::AlignLeft,
                 stageLabel(stage));
        bar.translate(pitch, 0);
    }
}

} // namespace ringmaster
