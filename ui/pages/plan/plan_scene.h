// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of a plan and its geometry: the ring now inside, the ring after the plan outside, the ranges
// that move in between, and the nodes' cards at the seats that they have on the page Live. Values and
// arithmetic, without widgets and colours.
#pragma once

#include "ui/flows/changes/plan_forecast.h"
#include "ui/widgets/ring/ring_geometry.h"
#include "ui/widgets/scene/scene_geometry.h"

namespace ringmaster {

struct PlanSummary {
    QString above{};
    QString headline{};
    QString below{};
    Health tone = Health::Unknown; // of `below`
    friend bool operator==(const PlanSummary&, const PlanSummary&) = default;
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
    Role role = Role::Stays;
    QList<Slot> tokens{}; // after the plan, ascending; a joiner has none until the cluster has chosen them
    friend bool operator==(const SceneNode&, const SceneNode&) = default;
};

struct PlanScene {
    RingPicture now;
    RingPicture after;
    QList<HuedRange> moves;     // in the giver's hue
    QList<HuedRange> newOwners; // ranges whose owner changes, in the new owner's hue
    QList<SceneNode> nodes;     // the ghost is the last
    ClusterScene cluster;       // with the nodes that join
    ShownNode ghost;            // without a name if there is none

    const SceneNode* node(const QString& name) const; // null if there is none
    // Returns the first slot without a token, from `slot` on. direction: 1 clockwise, -1 counter-clockwise.
    Slot freeSlotFrom(Slot slot, int direction) const;
    friend bool operator==(const PlanScene&, const PlanScene&) = default;
};

// present: for the nodes' cards, since a forecast outlasts many facts. ghost: the name of the node that can
// be dragged in; empty: none.
PlanScene planScene(const PlanForecast& forecast, const ClusterFacts& present, const QString& ghost);

// The node and the token that the keyboard acts on.
struct SceneChoice {
    QString node;
    std::optional<Slot> near{}; // the node's token that is nearest to this slot; nothing: its usual one
};

// Returns the node's token that the keyboard moves: the chosen one, or else its first.
std::optional<Slot> shownToken(const PlanScene& scene, const QString& node, const SceneChoice& choice);

struct SceneLayout {
    RingGeometry now;
    RingGeometry moves;
    RingGeometry after;
    SceneGeometry seats; // inside `now`
    CardFormat ghostFormat{.width = 96, .lines = 1};
    QRectF ghost = {};

    static SceneLayout fitting(const QRectF& area, const ClusterScene& cluster);
    bool isOffRing(QPointF point) const;
    Slot slotToward(QPointF point) const;
};

} // namespace ringmaster
