// SPDX-License-Identifier: GPL-3.0-or-later
// All charts over one time axis, which stays while the charts scroll. A marker, moved by the mouse or by Left
// and Right, shows the exact values of one moment beside every chart. Escape removes it.
#pragma once

#include "ui/pages/dashboard/charts/chart_row.h"
#include "ui/pages/dashboard/charts/time_ruler.h"

class QScrollArea;

namespace ringmaster {

class ChartStack : public QWidget {
    Q_OBJECT
public:
    // theme must outlive the stack.
    ChartStack(const Theme& theme, QWidget* parent);

    void showContent(const ChartContent& content);
    std::optional<qint64> marker() const { return m_marker; }
    void clearMarker() { setMarker(std::nullopt); }
    // All charts with their axis, also those that are scrolled away.
    QPixmap picture() const;

Q_SIGNALS:
    void chosen(const ringmaster::TimeSpan& span); // by dragging over a chart, or by the keys

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void setMarker(std::optional<qint64> ms);
    void step(int points);
    void showMarker();
    void showFocus(bool isShown);

    const Theme& m_theme;
    QList<ChartRow*> m_rows;
    QScrollArea* m_scroll;
    TimeRuler* m_ruler;
    ChartContent m_content;
    QList<FigurePoint> m_visible; // of the content
    std::optional<qint64> m_marker;
    bool m_showsFocus = false; // only to those who use the keyboard
};

} // namespace ringmaster
