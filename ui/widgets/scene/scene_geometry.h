// SPDX-License-Identifier: GPL-3.0-or-later
// Where the nodes of a scene stand inside the ring. Without widgets and colours; lengths are logical pixels.
//
// A node is a card of the largest format for which all have room. Cards stand at fixed seats along the ring,
// the first half of them at the left, and change them only so that the nodes of a zone or of a side stand
// together. Nodes that are too many for cards are discs, on up to three circles, with a gap between such
// groups.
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

// Returns where the line from the middle of the box to the point leaves the box.
QPointF edgeToward(const QRectF& box, QPointF point);

struct CardFormat {
    static constexpr double headHeight = 22;
    static constexpr double headMiddle = 13;
    static constexpr double lineHeight = 17;
    static constexpr double noteHeight = 17;

    double width = 0;
    qsizetype lines = 0; // below the name
    double scale = 1;    // magnifies the card, and all lengths above

    // The foot of the card has room for what the node does in a request.
    bool hasNote() const { return lines > 1; }
    double plainHeight() const { return headHeight + static_cast<double>(lines) * lineHeight + 4; }
    QSizeF size() const { return QSizeF(width, plainHeight()) * scale; }
    QSizeF sizeWithNote() const { return size() + QSizeF(0, hasNote() ? noteHeight : 0); }
};

struct SceneGeometry {
    struct Group {
        QString zone;        // empty for a side
        QStringList members; // clockwise
        double place = 0;    // of its middle; see RingViewport
        friend bool operator==(const Group&, const Group&) = default;
    };

    // Cards that are read from afar have no room inside the ring. They keep their directions from its centre,
    // and move outwards.
    struct Seating {
        CardFormat card;
        QSizeF reach; // of their centres, from that of the ring
    };

    RingLayout layout;
    QHash<QString, QPointF> centres; // by node
    CardFormat card;                 // without a width if the nodes are discs
    double radius = 0;               // of a disc; half the height of a card
    QList<Group> groups;             // the sides in their order, or else the zones; empty if there is one
    QList<QLineF> tears;             // between the sides

    static SceneGeometry of(const ClusterScene& scene, const RingLayout& layout,
                            const std::optional<Seating>& seating = {});
    // Returns the geometry on its way to this one. share: 0 to 1.
    SceneGeometry comingFrom(const SceneGeometry& before, double share) const;

    bool hasCards() const { return card.width > 0; }
    // margin: widens the node on all sides, in these three functions.
    QRectF boxOf(const QString& node, double margin = 0) const;
    QPainterPath outlineOf(const QString& node, double margin = 0) const;
    bool covers(QPointF centre, QPointF point, double margin = 0) const;
    // Returns the share of the way, from its beginning, that lies inside the node at this centre.
    double shareInside(QPointF centre, const SceneWay& way, double margin) const;

    QString nodeAt(QPointF point) const; // empty: none
    // Returns the way of a message from edge to edge; nothing if a node is not in the scene. An empty name is
    // the client, which has this box. aside: moves the way to its right.
    std::optional<SceneWay> way(const QString& from, const QString& to, const QRectF& client = {},
                                double aside = 0) const;
};

// Returns the running nodes on the smaller side of the line, extended in both directions; none if the line
// has all of them on one side.
QStringList nodesCutOff(const ClusterScene& scene, const SceneGeometry& geometry, const QLineF& cut);

} // namespace ringmaster
