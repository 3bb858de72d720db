// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/charts/chart_card.h"

#include "ui/pages/dashboard/charts/time_ruler.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr int leastChartHeight = 110;
constexpr qint64 oldestPresentMs = 15'000;

} // namespace

ChartCard::ChartCard(const ChartSpec& spec, const Theme& theme, QWidget* parent)
    : TitledCard(spec.title, parent)
    , m_spec(spec)
    , m_value(makeLabel({}, QStringLiteral("title"), this))
    , m_notes(new ElidedLabel(QStringLiteral("secondary"), this))
    , m_canvas(new ChartCanvas(spec, theme, this))
    , m_ruler(new TimeRuler(theme, ChartCanvas::axisLeft, ChartCanvas::axisRight, this))
{
    m_value->setObjectName(spec.id + QStringLiteral("Value"));
    m_canvas->setAccessibleName(spec.title);
    m_canvas->setMinimumHeight(leastChartHeight);
    m_canvas->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    addToHead(m_value);
    body()->setSpacing(0);
    body()->addWidget(m_notes);
    body()->addSpacing(6);
    body()->addWidget(m_canvas, 1);
    body()->addWidget(m_ruler);
}

void ChartCard::showMarker(const ChartContent& content, const QList<FigurePoint>& visible,
                           std::optional<qint64> marker)
{
    m_canvas->setMarker(marker);
    m_ruler->showSpan(content.span, marker);
    const FigurePoint* now = nullptr;
    if (marker)
        now = pointAt(visible, *marker);
    else if (!visible.isEmpty() && content.span.toMs - visible.last().span.toMs <= oldestPresentMs)
        now = &visible.last();
    const ChartWords words =
        now != nullptr ? m_spec.words(*now, visible, content.isOneNode) : ChartWords{QStringLiteral("–"), {}};
    m_value->setText(words.value);
    m_notes->setWhole(words.notes.join(QStringLiteral(" · ")), Qt::ElideRight);
    m_canvas->setAccessibleDescription(
        tr("%1, %2").arg(words.value, m_notes->whole()).remove(u'━').remove(u'╌').simplified());
}

QString ChartCard::words() const
{
    return tr("%1 %2").arg(m_spec.title, m_value->text());
}

} // namespace ringmaster
