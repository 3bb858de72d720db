// SPDX-License-Identifier: GPL-3.0-or-later
// A member and the ring, as one node sees them. fields.h explains the lists.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/member_words.h"

#include <QList>
#include <QString>

#include <optional>

namespace ringmaster {

struct ClientMember {
    static constexpr qint64 mostActors = 10'000;

    QString name;
    NodeId id;
    ActorId actor;
    ApiWord<MemberState> state;
    QString httpAddress; // host:port
    QString peerAddress;
    QString zone; // may be empty
    double capacity = 1;
    bool reachable = false; // by the node that was asked, or by this program if it asked the member directly
    // The node that was asked has just started and has not heard from this member yet, so the member may be
    // up.
    bool isAwaited = false;
    bool takesWrites = true;    // false: its store is read-only or has failed
    bool takesHints = true;     // false: it has reached its limit for hints
    bool isBeingFilled = false; // the other members are refilling it after its disk was lost
    bool mayGiveBack = false;   // it was removed, and its data is awaited: it should run once more
    qint64 unreachableMs = 0;
    int tokens = 0;
    int primarySlots = 0;
    int replicaSlots = 0;
    qint64 keys = 0;
    double requestsPerSecond = 0;
    QString version;
    // The oldest first. membersFrom() puts an ActorId{} in front for each forgotten one, because the place in
    // the list is part of an actor's name.
    QList<ActorId> formerActors;
    qint64 forgottenActors = 0;
    bool isVoter = true; // on strict keys; false while it may have lost votes
    QString condition;   // of its store; empty while it is unreachable, or has not said it
    QString observed;    // by the failure detection of the node that was asked
    std::optional<int> targetTokens;
    friend bool operator==(const ClientMember&, const ClientMember&) = default;

    static void fields(auto& json, auto& member)
    {
        const bool hasFormer = !member.formerActors.isEmpty();
        json("name", member.name, {.isRequired = true});
        json("id", member.id);
        json("actor", member.actor);
        json("former_actors", member.formerActors, {.most = mostActors, .isWritten = hasFormer});
        json("forgotten_actors", member.forgottenActors,
             {.isWritten = hasFormer && member.forgottenActors > 0});
        json("state", member.state);
        json("http", member.httpAddress, {.most = 512});
        json("peer", member.peerAddress, {.most = 512});
        json("zone", member.zone);
        json("capacity", member.capacity);
        json.onlyWritten([&](auto& more) { more("observed", member.observed); });
        json("reachable", member.reachable);
        json("awaited", member.isAwaited, {.isWritten = member.isAwaited});
        json("takes_writes", member.takesWrites);
        json("takes_hints", member.takesHints, {.isWritten = !member.takesHints});
        json("being_filled", member.isBeingFilled, {.isWritten = member.isBeingFilled});
        json("votes", member.isVoter, {.isWritten = !member.isVoter});
        json("condition", member.condition, {.most = 32, .isWritten = !member.condition.isEmpty()});
        json("may_give_back", member.mayGiveBack, {.isWritten = member.mayGiveBack});
        json("unreachable_ms", member.unreachableMs);
        json("tokens", member.tokens);
        json.onlyWritten([&](auto& more) { more("target_tokens", member.targetTokens); });
        json("primary_slots", member.primarySlots);
        json("replica_slots", member.replicaSlots);
        json("keys", member.keys);
        json("requests_per_second", member.requestsPerSecond);
        json("version", member.version, {.most = 64});
    }
};

struct ClientRing {
    struct Token {
        Slot slot;
        QString node;

        static void fields(auto& json, auto& token)
        {
            json("slot", token.slot, {.isRequired = true});
            json("node", token.node, {.isRequired = true});
        }
    };
    QString partitioner;
    int replicas = 0;
    QString digest;
    QList<Token> tokens; // by slot

    static void fields(auto& json, auto& ring)
    {
        json.onlyWritten([&](auto& more) {
            more("partitioner", ring.partitioner);
            more("slots", slotCount);
            more("replicas", ring.replicas);
        });
        json("digest", ring.digest, {.most = 64, .isRequired = true});
        json("tokens", ring.tokens, {.most = slotCount, .isRequired = true});
    }
};

} // namespace ringmaster
