// SPDX-License-Identifier: GPL-3.0-or-later
// The chance of a fresh read over the time since the write: predicted as a line, measured as dots with their
// confidence intervals. It is also the dial for that time: click or drag, or press Left and Right.
#pragma once

#include "nodecore/lab/staleness/forecast.h"
#include "nodecore/lab/staleness/measurement.h"
#include "ui/theme/theme.h"

#include <QWidget>

namespace ringmaster {

class FreshnessChart : public QWidget {
    Q_OBJECT
    Q_CLASSINFO("accessibleRole", "Chart")
public:
    // theme must outlive the chart.
    explicit FreshnessChart(const Theme& theme, QWidget* parent = nullptr);

    // measured: by the time since the write, a value of waitMs().
    void setData(std::optional<staleness::Forecast> forecast, std::map<int, staleness::Measurement> measured);
    // The chosen time since the write.
    int waitMs() const;

Q_SIGNALS:
    void waitChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;

private:
    QRectF plot() const;
    // stop: an index into the times that can be chosen; it may lie between two of them.
    QPointF pointAt(double stop, double chance) const;
    void choose(int stop);
    void paintAxes(QPainter& painter) const;
    void paintForecast(QPainter& painter) const;
    void paintMeasured(QPainter& painter) const;

    const Theme& m_theme;
    std::optional<staleness::Forecast> m_forecast;
    std::map<int, staleness::Measurement> m_measured;
    int m_stop = 0;
};

} // namespace ringmaster
