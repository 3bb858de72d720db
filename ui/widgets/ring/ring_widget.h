// SPDX-License-Identifier: GPL-3.0-or-later
// The ring as a widget. Clicks and keys request a selection by signals; the owner then calls setMarks() with
// the new selection.
//
// Keys: Left and Right select the previous or next node, Up and Down a range; Escape clears the selection.
// The wheel, + and - zoom; dragging, and Left and Right with Shift, move the zoomed ring; 0 shows all of it.
#pragma once

#include "ui/widgets/ring/ring_painter.h"

#include <QWidget>

namespace ringmaster {

class RingWidget : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the widget.
    explicit RingWidget(const Theme& theme, QWidget* parent = nullptr);

    void setPicture(const RingPicture& picture);
    const RingPicture& picture() const { return m_picture; }
    // Ignores marks.hovered, which the widget sets itself.
    void setMarks(const RingMarks& marks);
    const RingMarks& marks() const { return m_marks; }

    const RingViewport& view() const { return m_view; }
    void setView(const RingViewport& view);
    // Zooms around the selected key or range if it is visible, otherwise around the middle of the view.
    void zoomIn();
    void zoomOut();

    RingLayout layoutNow() const;
    RingGeometry geometryNow() const { return layoutNow().ring; }

    QSize minimumSizeHint() const override { return RingLayout::leastArea.toSize(); }
    QSize sizeHint() const override { return {560, 520}; }

Q_SIGNALS:
    void nodeAsked(const QString& name);
    void rangeAsked(ringmaster::Slot lastSlot);
    void clearAsked();
    void viewChanged();

protected:
    void paintRing(QPainter& painter, const RingLabels& labels,
                   const std::function<void()>& paintInside = {});
    void paintHover(QPainter& painter, const RingLabels& labels) const;
    // Called whenever paintRing() would paint something else.
    virtual void redraw() { update(); }
    // The nodes that Left and Right go through.
    virtual QStringList nodeNames() const;
    // What the picture shows, for screen readers. Call describe() when that has changed.
    virtual QString description() const;
    void describe() { setAccessibleDescription(description()); }
    // Makes the release of the pressed button no click.
    void letGo();

    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    // The left button is down.
    struct Grip {
        QPointF at;
        bool hasMoved = false; // far enough to be no click
    };

    int spanAt(QPointF point) const;
    std::optional<double> selectedTurn() const;
    void zoomBy(double factor);
    void drag(QPointF to);
    void hover(int span);
    void stepNode(int by);
    void stepRange(int by);

    const Theme& m_theme;
    bool m_showFocus = false; // the focus came from the keyboard, not from a click
    RingPainter m_painter;
    RingPicture m_picture;
    RingMarks m_marks;
    RingViewport m_view;
    std::optional<Grip> m_grip;
};

} // namespace ringmaster
