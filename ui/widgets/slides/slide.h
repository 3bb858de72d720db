// SPDX-License-Identifier: GPL-3.0-or-later
// One still picture of a cluster, made to be read from the back of a room. A plain value: the caption and the
// picture are made together, so neither can run ahead of the other. All texts are safe to display.
#pragma once

#include "ui/widgets/ring/ring_marks.h"
#include "ui/widgets/scene/cluster_scene.h"
#include "ui/widgets/scene/scene_play.h"
#include "ui/widgets/slides/board.h"

namespace ringmaster {

// One row of a node's card, such as "cart: milk".
struct HeldRow {
    QString name;
    QStringList values; // several: siblings
    Health tone = Health::Unknown;
    QStringList versions = {}; // for each value, its name in Slide::clocks
    friend bool operator==(const HeldRow&, const HeldRow&) = default;
};
using Holdings = QMap<QString, QList<HeldRow>>; // by node

// An empty name stands for the client.
struct SlideArrow {
    Flight::Kind kind = Flight::Kind::Request;
    QString from;
    QString to;
    friend bool operator==(const SlideArrow&, const SlideArrow&) = default;
};

// A message to one or several receivers. Its number is its place in Slide::messages.
struct SlideMessage {
    QString words;
    QList<SlideArrow> arrows; // at least one
    QString client = {};      // whose request it belongs to; may be empty
    friend bool operator==(const SlideMessage&, const SlideMessage&) = default;
};

struct Slide {
    static constexpr qsizetype mostClients = 4;

    QString title;
    int step = 0;       // from 1; 0: before the first one
    int steps = 0;      // 0: this is no story
    int readQuorum = 0; // of the latest request, or of the cluster; 0: not known
    int writeQuorum = 0;
    int replicas = 0;
    ClusterScene scene;
    SlideBoard board;
    QMap<QString, ShownClock> clocks; // of the versions that nodes hold
    std::optional<MarkedKey> key;
    Holdings holdings;
    QStringList changed; // the nodes whose holdings stand out as new
    QList<ShownClient> clients;
    QList<SlideMessage> messages;
    bool isLastMessageNew = false; // the caption is about that message
    RingLine caption;
    bool isQuestion = false; // the caption is one, and the next slide answers it

    // Replaces a node's holdings, and notes if they have changed.
    void hold(const QString& node, const QList<HeldRow>& held);
    // Adds the client if it is new. Beyond mostClients it replaces the last one. A known client moves only if
    // a split parts it from `near`.
    ShownClient& client(const QString& name, const QString& near);
    // True if the keys are so many that the cards show only the one in play.
    bool showsOneKey() const;
    // Returns the scene, with the holdings on the nodes' cards.
    ClusterScene sceneWithHoldings() const;
    friend bool operator==(const Slide&, const Slide&) = default;
};

// True if the receiver does not run, or a cut lies between both ends.
bool isCutOff(const SlideArrow& arrow, const ClusterScene& scene);
// A value as a card or an arrow shows it: on one line, and shortened if it is long.
QString slideValue(const QByteArray& bytes);
// All that the slide shows, for screen readers.
QString slideWords(const Slide& slide);

} // namespace ringmaster
