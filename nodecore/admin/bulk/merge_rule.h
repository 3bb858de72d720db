// SPDX-License-Identifier: GPL-3.0-or-later
// The rules that choose one value for the siblings of a key without asking a person. Pure.
#pragma once

#include "nodecore/client/actor_names.h"
#include "nodecore/client/key_history.h"
#include "nodecore/client/node_client.h"

namespace ringmaster {

struct MergeRule {
    enum class Kind : quint8 {
        Union,  // of JSON objects or arrays, as mergeJson() makes it
        Newest, // by the wall clocks of the nodes that took the writes
        Node,   // the newest of the siblings that were written through one node
    };
    Kind kind = Kind::Union;
    QString node = {}; // for Kind::Node
};

// "union", "newest" or "node:NAME".
QString mergeRuleName(const MergeRule& rule);
std::optional<MergeRule> mergeRuleNamed(const QString& name);

struct Resolution {
    std::optional<WholeValue> value = {}; // nothing: the key is deleted
    bool lacksAncestor = false;           // of a union, which then removes nothing
};

// Keeps the sibling with its content type and the rest of its TTL. Keeping a tombstone deletes the key.
Resolution resolutionTaking(const ClientSibling& sibling);

// Returns Conflict, with the reason for people, if the rule cannot decide. A union never chooses between two
// changes of one member, or between a value and a delete. Its content type and TTL are those of
// keptValueOf(). history: the key's versions, in which a union finds its ancestors; may be empty.
// REQUIRES: at least one sibling.
[[nodiscard]] Result<Resolution> applyMergeRule(const MergeRule& rule, const QList<ClientSibling>& siblings,
                                                const QList<ClientVersion>& history,
                                                const ActorNames& actors);

} // namespace ringmaster
