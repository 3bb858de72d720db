// SPDX-License-Identifier: GPL-3.0-or-later
// One chart on a card, with its name, its present value, a line of notes and a time axis.
#pragma once

#include "ui/pages/dashboard/charts/chart_canvas.h"
#include "ui/widgets/cards/titled_card.h"

namespace ringmaster {

class TimeRuler;

class ChartCard : public TitledCard {
    Q_OBJECT
public:
    // theme must outlive the card.
    ChartCard(const ChartSpec& spec, const Theme& theme, QWidget* parent);

    // visible: the content's visible points. marker: the moment that the words describe; nothing: the last
    // point, unless the figures have ended long before the span.
    void showMarker(const ChartContent& content, const QList<FigurePoint>& visible,
                    std::optional<qint64> marker);
    QString words() const; // "Requests 812/s"
    ChartCanvas* canvas() const { return m_canvas; }

private:
    const ChartSpec m_spec;
    QLabel* m_value;
    ElidedLabel* m_notes;
    ChartCanvas* m_canvas;
    TimeRuler* m_ruler;
};

} // namespace ringmaster
