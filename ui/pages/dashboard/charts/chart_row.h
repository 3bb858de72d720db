// SPDX-License-Identifier: GPL-3.0-or-later
// A chart with its name, its present value and its notes at the left.
#pragma once

#include "ui/pages/dashboard/charts/chart_canvas.h"

class QLabel;

namespace ringmaster {

class ElidedLabel;

class ChartRow : public QWidget {
    Q_OBJECT
public:
    static constexpr int wordsWidth = 196;

    // theme must outlive the row.
    ChartRow(const ChartSpec& spec, const Theme& theme, QWidget* parent);

    // Describes the visible points. marker: the moment that the words describe; nothing: the last point.
    void showMarker(const QList<FigurePoint>& visible, bool isOneNode, std::optional<qint64> marker);
    QString words() const; // "Requests 812/s"
    ChartCanvas* canvas() const { return m_canvas; }

private:
    const ChartSpec m_spec;
    QLabel* m_value;
    QList<ElidedLabel*> m_notes;
    ChartCanvas* m_canvas;
};

} // namespace ringmaster
