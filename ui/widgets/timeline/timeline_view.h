// SPDX-License-Identifier: GPL-3.0-or-later
// Draws one request: a lane for each node, what it did and when, and the moment at which the quorum was
// reached. A marker steps through the moments, by the mouse or by Left and Right.
#pragma once

#include "nodecore/client/timeline/timeline_picture.h"
#include "ui/session/cluster_facts.h"
#include "ui/theme/theme.h"

#include <QWidget>

namespace ringmaster {

class TimelineView : public QWidget {
    Q_OBJECT
    Q_CLASSINFO("accessibleRole", "Chart")
public:
    // theme must outlive the view.
    explicit TimelineView(const Theme& theme, QWidget* parent = nullptr);

    void setTimeline(const std::optional<Timeline>& timeline, const ClusterFacts& facts);
    const TimelinePicture& picture() const { return m_picture; }
    // Where the marker stands, in ms.
    double moment() const { return m_moment; }
    void setMoment(double ms);

    // What every node had done by then: "n1 and n3 have it, n4 did not answer."
    QString stateAt(double ms) const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {360, sizeHint().height()}; }

Q_SIGNALS:
    void momentChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    TimeAxis axis() const;
    static double laneY(int lane);
    void paintLanes(QPainter& painter, const TimeAxis& axis) const;
    void paintMessages(QPainter& painter, const TimeAxis& axis) const;
    void paintBar(QPainter& painter, const TimeAxis& axis, const TimelineBar& bar) const;
    void paintAnswer(QPainter& painter, const TimeAxis& axis) const;
    void paintMarker(QPainter& painter, const TimeAxis& axis) const;
    QList<double> moments() const;
    void moveTo(QPointF point);

    const Theme& m_theme;
    TimelinePicture m_picture;
    QList<int> m_hues; // by lane
    double m_moment = 0;
};

} // namespace ringmaster
