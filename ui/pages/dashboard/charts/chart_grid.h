// SPDX-License-Identifier: GPL-3.0-or-later
// The cards of the charts in two columns, or in four if there is room. All show the same time. A marker,
// moved by the mouse or by Left and Right, shows the exact values of one moment on every card. Escape removes
// it.
#pragma once

#include "ui/pages/dashboard/charts/chart_card.h"

class QGridLayout;
class QScrollArea;

namespace ringmaster {

class ChartGrid : public QWidget {
    Q_OBJECT
public:
    // theme must outlive the grid.
    ChartGrid(const Theme& theme, QWidget* parent);

    // Takes a widget that stands below the charts and scrolls with them.
    void setFooter(QWidget* footer);
    int leastRowHeight() const;

    void showContent(const ChartContent& content);
    // Adds the other charts below the main ones and scrolls to them, or hides them.
    void showMore(bool isShown);
    std::optional<qint64> marker() const { return m_marker; }
    void clearMarker() { setMarker(std::nullopt); }
    // The shown charts, also those that are scrolled away.
    QPixmap picture() const;

Q_SIGNALS:
    void chosen(const ringmaster::TimeSpan& span); // by dragging over a chart, or by the keys

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QList<ChartCard*> shownCards() const;
    void arrange(int columns);
    void setMarker(std::optional<qint64> ms);
    void step(int points);
    void showMarker();
    void showFocus(bool isShown);

    const Theme& m_theme;
    QList<ChartCard*> m_cards;
    QScrollArea* m_scroll;
    QGridLayout* m_grid;
    int m_columns = 0;
    ChartContent m_content;
    QList<FigurePoint> m_visible; // of the content
    std::optional<qint64> m_marker;
    bool m_showsMore = false;
    bool m_showsFocus = false; // only to those who use the keyboard
};

} // namespace ringmaster
