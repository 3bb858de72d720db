// SPDX-License-Identifier: GPL-3.0-or-later
// Where the nodes of a scene stand inside the ring. Without widgets and colours; lengths are logical pixels.
//
// A node is a card of the largest format for which all have room. Cards stand at fixed seats along the ring,
// and change them only so that the nodes of a zone or of a side stand together. Nodes that are too many for
// cards are discs, on up to three circles, with a gap between such groups.
#pragma once

#include "ui/widgets/ring/ring_geometry.h"
#include "ui/widgets/scene/cluster_scene.h"

#include <QHash>
#include <QLineF>

namespace ringmaster {

// The way of a message: a line, or a parabola that passes the nodes between its ends.
struct SceneWay {
    QLineF line;
    double bend = 0; // distance of its middle from the line, to the right

    QPointF across() const; // of length 1, to the right
    // share: 0 to 1, for both functions.
    QPointF at(double share) const;
    QPainterPath until(double share) const;
    // Spots for a label whose middle is on the way; the best is a little before half of it.
    QList<LabelSpot> spotsOn(QSizeF size) const;
};

struct CardFormat {
    static constexpr double headHeight = 22;
    static constexpr double lineHeight = 17;
    static constexpr double noteHeight = 17;

    double width = 0;
    int lines = 0; // below the name

    // The foot of the card has room for what the node does in a request.
    bool hasNote() const { return lines > 1; }
    QSizeF size() const { return {width, headHeight + lines * lineHeight + 4}; }
    QSizeF sizeWithNote() const { return size() + QSizeF(0, hasNote() ? noteHeight : 0); }
};

struct SceneGeometry {
    struct Group {
        QString zone;        // empty for a side
        QStringList members; // clockwise
        double place = 0;    // of its middle; see RingViewport
        friend bool operator==(const Group&, const Group&) = default;
    };

    // For a hall the nodes are large discs, and stand near the ring. The first half of them is at the left.
    enum class Viewer { AtDesk, InHall };

    RingLayout layout;
    QHash<QString, QPointF> centres; // by node
    CardFormat card;                 // without a width if the nodes are discs
    double radius = 0;               // of a disc; half the height of a card
    double mostNamePixels = 18;
    QList<Group> groups; // the sides in their order, or else the zones; empty if there is one
    QList<QLineF> tears; // between the sides

    static SceneGeometry of(const ClusterScene& scene, const RingLayout& layout,
                            Viewer viewer = Viewer::AtDesk);
    // Returns the geometry on its way to this one. share: 0 to 1.
    SceneGeometry comingFrom(const SceneGeometry& before, double share) const;

    bool hasCards() const { return card.width > 0; }
    // margin: widens the node on all sides, in these three functions.
    QRectF boxOf(const QString& node, double margin = 0) const;
    QPainterPath outlineOf(const QString& node, double margin = 0) const;
    bool covers(QPointF centre, QPointF point, double margin = 0) const;
    // Returns the share of the way, from its beginning at a node's centre, that lies inside that node.
    double shareInside(const SceneWay& way, double margin) const;

    QString nodeAt(QPointF point) const; // empty: none
    // Returns the way of a message from edge to edge; nothing if a node is not in the scene. An empty name is
    // the client.
    std::optional<SceneWay> way(const QString& from, const QString& to) const;
    // The same for a client that stands at this point.
    std::optional<SceneWay> way(const QString& from, const QString& to, QPointF client) const;
};

// Returns the running nodes on the smaller side of the line, extended in both directions; none if the line
// has all of them on one side.
QStringList nodesCutOff(const ClusterScene& scene, const SceneGeometry& geometry, const QLineF& cut);

} // namespace ringmaster
