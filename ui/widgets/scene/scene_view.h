// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of a cluster: its ring, the nodes inside it, and what travels between them. It shows what its
// player() has at the moment. Clicks and keys only ask, by signals.
//
// Beside the keys of RingWidget: Return or the menu key asks for the menu of the selected node. If the scene
// allows it, dragging a line across the picture asks for a cut.
#pragma once

#include "ui/widgets/ring/ring_widget.h"
#include "ui/widgets/scene/scene_labels.h"
#include "ui/widgets/scene/scene_player.h"

#include <QVariantAnimation>

namespace ringmaster {

class SceneView : public RingWidget {
    Q_OBJECT
public:
    // theme: must outlive the view.
    explicit SceneView(const Theme& theme, QWidget* parent = nullptr);

    ScenePlayer& player() { return m_player; }
    const ClusterScene& scene() const { return m_scene; }
    // Where the nodes are once they have stopped moving.
    const SceneGeometry& places() const { return m_places; }
    const SceneLabels& labels() const;
    // Paints the present picture without the cached pixels, for a file.
    void paintTo(QPainter& painter);
    const QString& hoveredNode() const { return m_hovered; } // empty: none

Q_SIGNALS:
    void nodeMenuAsked(const QString& name, QPoint onScreen);
    void cutAsked(const QStringList& side);
    // The scene, its places, the selection or the hovered node have changed.
    void arranged();

protected:
    void redraw() override;
    QStringList nodeNames() const override;
    QString description() const override;

    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    void follow();
    void setScene(const ClusterScene& scene);
    void setHovered(const QString& node);
    void askForMenu(const QString& node);
    SceneGeometry placesNow() const;
    SceneLabels labelsAt(SceneGeometry places) const;
    void paintStill();
    void paintStanding(QPainter& painter);
    void paintMoving(QPainter& painter) const;
    void paintCut(QPainter& painter) const;
    bool isCutting() const;

    const Theme& m_theme;
    ScenePlayer m_player;
    ClusterScene m_scene;
    SceneGeometry m_places;
    mutable std::optional<SceneLabels> m_labelsAtPlaces;
    QString m_hovered;
    std::optional<QLineF> m_cut; // while the mouse draws it

    QPixmap m_still;      // everything but the motion
    SceneLabels m_labels; // of m_still
    bool m_isStillCurrent = false;
    bool m_hadMotion = false;
    qint64 m_paintedMs = 0;

    // A change of state eases in: the nodes move, and the picture before it fades.
    QVariantAnimation m_easing;
    SceneGeometry m_placesBefore;
    QPixmap m_stillBefore;
};

} // namespace ringmaster
