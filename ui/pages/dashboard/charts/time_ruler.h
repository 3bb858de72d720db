// SPDX-License-Identifier: GPL-3.0-or-later
// The time axis below a chart, with the time of the marker.
#pragma once

#include "ui/pages/dashboard/charts/chart_scale.h"
#include "ui/theme/theme.h"

#include <QWidget>

#include <optional>

namespace ringmaster {

class TimeRuler : public QWidget {
    Q_OBJECT
public:
    // theme must outlive the ruler. left, right: space beside the axis, in pixels.
    TimeRuler(const Theme& theme, int left, int right, QWidget* parent);

    void showSpan(TimeSpan span, std::optional<qint64> marker);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void paintWords(QPainter& painter, double at, const QString& words) const;
    double xOf(double ms) const;

    const Theme& m_theme;
    const int m_left;
    const int m_right;
    TimeSpan m_span;
    std::optional<qint64> m_marker;
};

} // namespace ringmaster
