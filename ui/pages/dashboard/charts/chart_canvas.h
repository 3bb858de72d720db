// SPDX-License-Identifier: GPL-3.0-or-later
// One chart without its words: curves with gaps, a value axis, and a marker for one moment. All canvases of
// the same width have the same time axis.
#pragma once

#include "ui/pages/dashboard/charts/chart_scale.h"
#include "ui/pages/dashboard/charts/chart_spec.h"
#include "ui/theme/theme.h"

#include <QChartView>

#include <optional>

class QCategoryAxis;
class QLineSeries;
class QValueAxis;

namespace ringmaster {

class ChartCanvas : public QChartView {
    Q_OBJECT
    Q_CLASSINFO("accessibleRole", "Chart")
public:
    // Where the time axis begins and ends, from the left and the right edge.
    static constexpr int axisLeft = 58;
    static constexpr int axisRight = 10;

    // theme must outlive the canvas.
    ChartCanvas(ChartSpec spec, const Theme& theme, QWidget* parent);

    void showContent(const ChartContent& content);
    void setMarker(std::optional<qint64> ms);

Q_SIGNALS:
    void pointed(qint64 ms); // the mouse is over this moment
    void left();
    void chosen(const ringmaster::TimeSpan& span); // by dragging

protected:
    void resizeEvent(QResizeEvent* event) override;
    void drawBackground(QPainter* painter, const QRectF& rect) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

private:
    struct Line {
        ChartCurve curve;
        QList<FigurePoint> points;
        std::optional<int> hue; // if it belongs to one node
    };

    QList<Line> linesOf(const ChartContent& content) const;
    QPen penOf(const Line& line) const;
    void showColours();
    void showScale();
    void showCurve(qsizetype curve);
    QLineSeries* piece(qsizetype curve, qsizetype number);
    qint64 timeAt(double x) const;
    double xOf(qint64 ms) const;

    const ChartSpec m_spec;
    const Theme& m_theme;
    QValueAxis* m_time;
    QCategoryAxis* m_values;
    ValueScale m_scale;
    bool m_hasValues = false; // above 0
    QList<Line> m_lines;
    QList<QList<QLineSeries*>> m_pieces; // of each line, between its gaps
    TimeSpan m_span;
    QList<Absence> m_absences; // grey bands: behind the curves of one node, or below those of all
    bool m_isOneNode = false;
    QList<ChartMark> m_marks;
    std::optional<qint64> m_marker;
    std::optional<qint64> m_dragFrom;
};

} // namespace ringmaster
