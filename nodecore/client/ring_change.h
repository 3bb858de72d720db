// SPDX-License-Identifier: GPL-3.0-or-later
// Plans and progress of changes of the ring. Plain values; see resources/manual/clients/http-api.md.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/member_words.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <optional>

namespace ringmaster {

struct ClientPlan {
    struct Load {
        int tokens = 0;
        int primarySlots = 0;
        int replicaSlots = 0;
    };
    struct Node {
        QString name;
        Load before;
        Load after;
        QList<Slot> tokens; // after the change; empty if they do not change
    };
    // If both nodes are the same, no node held the data and nothing is copied.
    struct Flow {
        QString from;
        QString to;
        int slotCount = 0;
        qint64 objects = 0;
        qint64 bytes = 0; // estimated
    };
    QString digestBefore;
    QString digestAfter;
    QList<Node> nodes; // sorted by name
    QList<Flow> flows;
    QStringList silent; // nodes that did not report how much they hold
    double estimateMs = 0;
    int slotsAtRisk = 0;
    QStringList waitsFor; // unreachable members without which the change does not end
    QString consequence;  // lasting effects that require "force"; empty: none
    QString risk;         // all risks, for people; empty: none
    QString caution;      // what the operator must make sure of; empty: nothing

    const Node* node(const QString& name) const; // null if the node is not affected
    qint64 objects() const;
    qint64 bytes() const;
};

// A running transfer between a node and a peer.
struct ClientTransfer {
    struct Moved {
        qint64 keys = 0;
        qint64 bytes = 0;
    };
    QString peer;
    Moved taken;         // received from the peer
    Moved given;         // sent to the peer
    qint64 keysLeft = 0; // estimated
    qint64 keysPerSecond = 0;
    qint64 bytesPerSecond = 0;
    std::optional<double> timeLeftMs;
};

// The progress as one node sees it.
struct ClientProgress {
    struct Changing {
        QString node;
        ApiWord<ChangeWish::Kind> kind;
        ApiWord<MemberState> state;
        int tokens = 0;
        std::optional<int> targetTokens;
        QString replaces;
    };
    QString node;
    ApiWord<MemberState> state;
    QString replaces;     // the member whose tokens this node will take over when it joins
    QString waitsBecause; // why it has not done so yet
    bool changing = false;
    QString digest;
    QString nextDigest;
    bool agreed = false;
    QList<Changing> members;
    int incomingSlots = 0; // slots that this node receives
    qint64 incomingObjects = 0;
    bool caughtUp = true;
    QList<ClientTransfer> transfers; // sorted by peer; empty if nothing is copied

    const Changing* of(const QString& name) const; // null if the member does not change
};

} // namespace ringmaster
