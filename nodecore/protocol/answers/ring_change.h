// SPDX-License-Identifier: GPL-3.0-or-later
// Plans and progress of changes of the ring. fields.h explains the lists.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/engine/membership/table/cluster_settings.h"
#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/field.h"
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

        static void fields(auto& json, auto& load)
        {
            json("tokens", load.tokens);
            json("primary_slots", load.primarySlots);
            json("replica_slots", load.replicaSlots);
            json.onlyWritten([&](auto& more) {
                more("primary_share", static_cast<double>(load.primarySlots) / slotCount);
                more("replica_share", static_cast<double>(load.replicaSlots) / slotCount);
            });
        }
    };
    struct Node {
        QString name;
        Load before;
        Load after;
        QList<Slot> tokens; // after the change; empty if they do not change

        static void fields(auto& json, auto& node)
        {
            json("node", node.name, {.isRequired = true});
            json("before", node.before);
            json("after", node.after);
            json("slots", node.tokens, {.isWritten = !node.tokens.isEmpty()});
        }
    };
    // If both nodes are the same, no node held the data and nothing is copied.
    struct Flow {
        QString from;
        QString to;
        int slotCount = 0;
        qint64 objects = 0;
        qint64 bytes = 0; // estimated

        static void fields(auto& json, auto& flow)
        {
            json("from", flow.from, {.isRequired = true});
            json("to", flow.to, {.isRequired = true});
            json("slots", flow.slotCount);
            json("objects", flow.objects);
            json("bytes", flow.bytes);
        }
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
    // Only the node fills these in.
    int slotsLost = 0;
    int slotsWithoutQuorumAfter = 0;
    int slotsBelowReplicasAfter = 0;

    const Node* node(const QString& name) const; // null if the node is not affected
    int movedSlots() const;
    qint64 objects() const;
    qint64 bytes() const;

    static void fields(auto& json, auto& plan)
    {
        constexpr qsizetype sentences = 65536;
        json("digest_before", plan.digestBefore, {.most = 64, .isRequired = true});
        json("digest_after", plan.digestAfter, {.most = 64, .isRequired = true});
        json("nodes", plan.nodes);
        json("flows", plan.flows, {.most = 1'000'000});
        json.onlyWritten([&](auto& more) {
            more.object("total", [&](auto& total) {
                total("slots", plan.movedSlots());
                total("objects", plan.objects());
                total("bytes", plan.bytes());
            });
        });
        json("silent", plan.silent);
        json("estimate_ms", plan.estimateMs);
        json.object("risk", [&](auto& ofRisk) {
            ofRisk("slots", plan.slotsAtRisk);
            ofRisk.onlyWritten([&](auto& more) {
                more("slots_lost", plan.slotsLost);
                more("slots_without_quorum_after", plan.slotsWithoutQuorumAfter);
                more("slots_below_replicas_after", plan.slotsBelowReplicasAfter);
                more("needs_force", !plan.consequence.isEmpty());
            });
            ofRisk("consequence", plan.consequence, {.most = sentences});
            ofRisk("waits_for", plan.waitsFor);
            ofRisk("why", plan.risk, {.most = sentences});
            ofRisk("caution", plan.caution, {.most = sentences});
        });
    }
};

// A running transfer between a node and a peer.
struct ClientTransfer {
    struct Moved {
        qint64 keys = 0;
        qint64 bytes = 0;

        static void fields(auto& json, auto& moved)
        {
            json("keys", moved.keys);
            json("bytes", moved.bytes);
        }
    };
    QString peer;
    Moved taken;         // received from the peer
    Moved given;         // sent to the peer
    qint64 keysLeft = 0; // estimated
    qint64 keysPerSecond = 0;
    qint64 bytesPerSecond = 0;
    std::optional<double> timeLeftMs;

    static void fields(auto& json, auto& transfer)
    {
        json("peer", transfer.peer, {.isRequired = true});
        json("taken", transfer.taken);
        json("given", transfer.given);
        json("keys_left", transfer.keysLeft);
        json("keys_per_second", transfer.keysPerSecond);
        json("bytes_per_second", transfer.bytesPerSecond);
        json("time_left_ms", transfer.timeLeftMs);
    }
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
        std::optional<Replication> next = {}; // of a change of N, R and W; only the node fills it in

        static void fields(auto& json, auto& member)
        {
            json("node", member.node, {.isRequired = true});
            json("kind", member.kind, {.isRequired = true});
            json("state", member.state);
            json("tokens", member.tokens);
            json("target_tokens", member.targetTokens);
            json("replaces", member.replaces, {.isWritten = !member.replaces.isEmpty()});
            json.onlyWritten([&](auto& more) {
                if (!member.next)
                    return;
                more(field::replicas, int{member.next->replicas});
                more(field::readQuorum, int{member.next->readQuorum});
                more(field::writeQuorum, int{member.next->writeQuorum});
            });
        }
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

    static void fields(auto& json, auto& progress)
    {
        json("node", progress.node, {.isRequired = true});
        json("state", progress.state, {.isRequired = true});
        json("replaces", progress.replaces, {.isWritten = !progress.replaces.isEmpty()});
        json("waits_because", progress.waitsBecause,
             {.most = 2000, .isWritten = !progress.waitsBecause.isEmpty()});
        json("changing", progress.changing);
        json("digest", progress.digest, {.most = 64});
        json("next_digest", progress.nextDigest, {.most = 64});
        json("agreed", progress.agreed);
        json("members", progress.members);
        json.object("incoming", [&](auto& incoming) {
            incoming("slots", progress.incomingSlots);
            incoming("objects", progress.incomingObjects);
            incoming("caught_up", progress.caughtUp);
        });
        json(field::transfers, progress.transfers);
    }
};

} // namespace ringmaster
