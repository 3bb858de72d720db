// SPDX-License-Identifier: GPL-3.0-or-later
// The places of all words that stand in a scene. No label covers a node or another label. A label that finds
// no room is left out whole; the tool tips and the status line say the same.
#pragma once

#include "ui/theme/text_card.h"
#include "ui/widgets/ring/ring_labels.h"
#include "ui/widgets/scene/scene_geometry.h"

namespace ringmaster {

struct SceneLabels {
    static constexpr double statementLine = 17;
    static constexpr double statementIndent = 11;

    // A node's card. A node that is too small for its copy of the selected key has a whole card beside the
    // ring, and so has such a node while it is selected.
    struct Card {
        QString node;
        TextCard text;
        QRectF note; // the room at its foot; null if it has none
        bool isAside = false;
    };

    static constexpr double clientFoot = 34; // for its buttons

    struct Client {
        TextCard text;
        bool isWhole = false; // otherwise it has only its name
    };

    RingLabels ring;
    QList<QRectF>
        groups; // for each group of the geometry, its statement or its zone; null if there is no room
    QList<Card> cards;
    QMap<QString, Client> clients; // by name
    QRectF invitation;             // the room for a button that adds a client; null if there is none
    QPointF heal;                  // the middle of that button
    LabelRoom room;                // what is left for the words of messages

    static SceneLabels of(const ClusterScene& scene, const SceneGeometry& geometry, const RingMarks& marks,
                          const Theme& theme);
    // Only the cards at the nodes' seats, and then those aside. selected: may be empty.
    void placeCards(const ClusterScene& scene, const SceneGeometry& geometry, const Theme& theme);
    void placeCardsAside(const ClusterScene& scene, const SceneGeometry& geometry, const QString& selected,
                         const Theme& theme);
    QRectF noteRoomOf(const QString& node) const; // null if no card of the node has one
};

} // namespace ringmaster
