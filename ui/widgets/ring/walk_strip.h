// SPDX-License-Identifier: GPL-3.0-or-later
// The ring unrolled from the selected key clockwise: a cell a range, numbered where it adds a node to the
// preference list. The wheel, Left and Right move along the ring; Ctrl with the wheel, + and - zoom.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/ring/walk_cells.h"

#include <QWidget>

namespace ringmaster {

class WalkStrip : public QWidget {
    Q_OBJECT
public:
    static constexpr int mostCells = 64;

    // theme must outlive the strip.
    explicit WalkStrip(const Theme& theme, QWidget* parent = nullptr);

    // from: the key's slot; std::nullopt: no key is selected, and the strip explains itself.
    void setWalk(const RingPicture& picture, std::optional<Slot> from);
    const QList<WalkCell>& cells() const { return m_cells; }
    int visibleCells() const;

    QSize sizeHint() const override { return {560, 78}; }
    QSize minimumSizeHint() const override { return {280, 78}; }

Q_SIGNALS:
    void rangeAsked(ringmaster::Slot lastSlot);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QRectF boxOf(int column) const;
    int cellAt(QPointF point) const; // -1: none
    void slide(int by);
    void zoom(int steps); // positive: fewer and wider cells
    void paintCell(QPainter& painter, const QRectF& box, const WalkCell& cell) const;

    const Theme& m_theme;
    RingPicture m_picture;
    std::optional<Slot> m_from;
    QList<WalkCell> m_cells;
    int m_zoom = 0;
    int m_first = 0; // the cell at the left
};

} // namespace ringmaster
