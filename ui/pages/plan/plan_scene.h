// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of a plan and its geometry: the ring now inside, the ring after the plan outside, the ranges
// that move in between, and a disc to drag for each node. Values and arithmetic, without widgets and colours.
#pragma once

#include "ui/flows/changes/plan_forecast.h"
#include "ui/widgets/ring/ring_geometry.h"
#include "ui/widgets/ring/ring_picture.h"

namespace ringmaster {

struct CentreWords {
    QString above{};
    QString headline{};
    QString below{};
    Health tone = Health::Unknown; // of `below`
    friend bool operator==(const CentreWords&, const CentreWords&) = default;
};

struct HuedRange {
    SlotRange range;
    int hue = 0;
    friend bool operator==(const HuedRange&, const HuedRange&) = default;
};

struct SceneNode {
    enum class Role {
        Ghost, // not in the plan yet
        Joins,
        Stays,
        Departs,
    };
    QString name;
    int hue = 0;
    Role role = Role::Stays;
    QList<Slot> tokens{}; // after the plan, ascending; a joiner has none until the cluster has chosen them
    bool isDown = false;
    friend bool operator==(const SceneNode&, const SceneNode&) = default;
};

struct PlanScene {
    RingPicture now;
    RingPicture after;
    QList<HuedRange> moves;     // in the giver's hue
    QList<HuedRange> newOwners; // ranges whose owner changes, in the new owner's hue
    QList<SceneNode> nodes;     // the ghost is the last

    const SceneNode* node(const QString& name) const; // null if there is none
    // Returns the first slot without a token, from `slot` on. direction: 1 clockwise, -1 counter-clockwise.
    Slot freeSlotFrom(Slot slot, int direction) const;
    friend bool operator==(const PlanScene&, const PlanScene&) = default;
};

// ghost: the name of the node that can be dragged in; empty: none.
PlanScene planScene(const PlanForecast& forecast, const QString& ghost);

// The node and the token that the keyboard acts on.
struct SceneChoice {
    QString node;
    std::optional<Slot> near{}; // the node's token that is nearest to this slot; nothing: its usual one
};

// Returns the token at which the node's disc stands: the chosen one, or one that spreads the discs evenly.
std::optional<Slot> shownToken(const PlanScene& scene, const QString& node, const SceneChoice& choice);

struct NodeDisc {
    SceneNode node;
    QPointF centre;
    std::optional<Slot> token; // nothing: the disc lies in a corner, off the ring
};

struct SceneLayout {
    static constexpr double discRadius = 15;
    // On a larger ring, only the chosen node and the nodes that join or depart have discs.
    static constexpr qsizetype mostDiscs = 12;

    RingGeometry now;
    RingGeometry moves;
    RingGeometry after;

    static SceneLayout fitting(const QRectF& area);
    // The discs do not overlap; the chosen node's is always among them.
    QList<NodeDisc> discs(const PlanScene& scene, const SceneChoice& choice) const;
    QPointF discBeside(Slot token) const;
    bool isOffRing(QPointF point) const;
    Slot slotToward(QPointF point) const;
};

} // namespace ringmaster
