// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/charts/chart_row.h"

#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr int leastHeight = 58;

} // namespace

ChartRow::ChartRow(const ChartSpec& spec, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_spec(spec)
    , m_value(makeLabel({}, QStringLiteral("headline"), this))
    , m_canvas(new ChartCanvas(spec, theme, this))
{
    setMinimumHeight(leastHeight);
    m_value->setObjectName(spec.id + QStringLiteral("Value"));
    m_canvas->setAccessibleName(spec.title);
    auto* words = new QWidget(this);
    words->setFixedWidth(wordsWidth);
    auto* lines = new QVBoxLayout(words);
    lines->setContentsMargins(0, 2, 8, 2);
    lines->setSpacing(0);
    auto* title = new ElidedLabel(QStringLiteral("strong"), words);
    title->setWhole(spec.title, Qt::ElideRight);
    auto* head = new QHBoxLayout;
    head->addWidget(title, 1);
    head->addWidget(m_value);
    lines->addLayout(head);
    for (int i = 0; i < 2; ++i) {
        m_notes.append(new ElidedLabel(QStringLiteral("secondary"), words));
        lines->addWidget(m_notes.last());
    }
    lines->addStretch(1);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(words);
    layout->addWidget(m_canvas, 1);
}

void ChartRow::showMarker(const QList<FigurePoint>& visible, bool isOneNode, std::optional<qint64> marker)
{
    m_canvas->setMarker(marker);
    const FigurePoint* now = marker              ? pointAt(visible, *marker)
                             : visible.isEmpty() ? nullptr
                                                 : &visible.last();
    const ChartWords words =
        now != nullptr ? m_spec.words(*now, visible, isOneNode) : ChartWords{QStringLiteral("–"), {}};
    m_value->setText(words.value);
    for (qsizetype i = 0; i < m_notes.size(); ++i)
        m_notes.at(i)->setWhole(words.notes.value(i), Qt::ElideRight);
}

QString ChartRow::words() const
{
    return tr("%1 %2").arg(m_spec.title, m_value->text());
}

} // namespace ringmaster
