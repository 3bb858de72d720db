// SPDX-License-Identifier: GPL-3.0-or-later
// Two amounts for each node as two bars from zero, one outlined and one filled, all on one scale.
#pragma once

#include "ui/pages/plan/plan_table.h"

#include <QWidget>

class QLabel;

namespace ringmaster {

struct LoadRow {
    PlanCell node;
    double outlined = 0;
    QString outlinedWords;
    double filled = 0;
    QString filledWords;
    friend bool operator==(const LoadRow&, const LoadRow&) = default;
};

struct LoadChart {
    static constexpr qsizetype mostRows = 12;

    QString title;
    QList<LoadRow> rows;
    bool isSingle = false; // only the filled bars are shown
    double even = 0;       // the amount at which a dotted line is drawn; 0: no line
    QString caption;
    friend bool operator==(const LoadChart&, const LoadChart&) = default;
};

class LoadBars : public QWidget {
    Q_OBJECT
    Q_CLASSINFO("accessibleRole", "Chart")
public:
    // theme must outlive the widget.
    LoadBars(const Theme& theme, QWidget* parent);
    void setChart(const LoadChart& chart);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Scale {
        double left = 0;
        double pixelsEach = 0;
        double at(double amount) const { return left + amount * pixelsEach; }
    };
    Scale scale() const;
    int rowHeight() const;
    void paintRow(QPainter& painter, const LoadRow& row, const Scale& scale, double middle) const;

    const Theme& m_theme;
    LoadChart m_chart;
    QLabel* m_title;
    QWidget* m_plot; // empty; holds the place in which the bars are painted
    QLabel* m_caption;
};

} // namespace ringmaster
