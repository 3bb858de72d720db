// SPDX-License-Identifier: GPL-3.0-or-later
// Draws the two trees of a TreeWatch, and moves its cursor by mouse and arrow keys.
#pragma once

#include "ui/pages/page.h"
#include "ui/pages/replicas/tree_geometry.h"
#include "ui/pages/replicas/tree_watch.h"

namespace ringmaster {

class TreeCanvas : public QWidget {
    Q_OBJECT
    Q_CLASSINFO("accessibleRole", "Chart")
public:
    // The watch must outlive the canvas.
    TreeCanvas(const PageContext& context, TreeWatch& watch, QWidget* parent);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    TreePlace placeOf(TreeGeometry::Cell cell) const;
    QString wordsFor(TreeGeometry::Cell cell) const;
    void paintName(QPainter& painter, const QRectF& box, size_t side) const;
    void paintFan(QPainter& painter, const QRectF& parent, const QRectF& children) const;
    void paintCell(QPainter& painter, const QRectF& box, size_t side, TreeGeometry::Cell cell) const;
    void paintBranch(QPainter& painter, const QRectF& box, const ClientTreePath::Branch& branch,
                     bool differs) const;

    const Theme& m_theme;
    const Session& m_session;
    TreeWatch& m_watch;
};

} // namespace ringmaster
