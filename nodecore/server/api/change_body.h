// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the bodies of POST /api/v1/cluster/...: changes to plan, tokens, a member to remove. Strict: an
// unknown field, or a value of the wrong type or out of range, is an error that names the field.
//
//     {"changes": [{"kind": "join", "node": "n4", "tokens": 64, "zone": "a", "capacity": 2},
//                  {"kind": "move", "node": "n2", "slots": [100, 40000]},
//                  {"kind": "replace", "node": "n5", "replaces": "n3"},
//                  {"kind": "rebalance"},
//                  {"kind": "settings", "replicas": 3, "read_quorum": 2, "write_quorum": 2}]}
//     {"positions": [100, 200]}
//     {"node": "n3", "force": true}
//     {"node": "n3", "lost": true}
//     {"positions": [100, 200], "force": true}
//     {"replicas": 3, "force": true}
//
// Tokens are given as "slots" (0..65535) or as "positions", like those of --token-positions.
#pragma once

#include "nodecore/engine/membership/rules/force.h"
#include "nodecore/engine/membership/rules/plan.h"
#include "nodecore/engine/ring/partitioner.h"

#include <QByteArray>

namespace ringmaster {

struct ChangeBody {
    static constexpr qsizetype maxBytes = 1024 * 1024;
    static constexpr qsizetype maxChanges = 32;
    // Limit for tokens that the planner chooses, because this takes time.
    static constexpr int maxTokens = Member::mostChosenTokens;
};

// Functions that read a body return Malformed or TooLarge if it is invalid.
[[nodiscard]] Result<std::vector<ChangeWish>> parsePlanBody(const QByteArray& json, Partitioner partitioner);
// An empty body or an empty object means no tokens.
[[nodiscard]] Result<std::vector<Slot>> parseTokensBody(const QByteArray& json, Partitioner partitioner);
// A join with these tokens. `force` applies if the node replaces a member.
struct JoinBody {
    std::vector<Slot> tokens;
    Force force = Force::No;
};
[[nodiscard]] Result<JoinBody> parseJoinBody(const QByteArray& json, Partitioner partitioner);
// The removal of a member, given by name or id. isLost: the member is REMOVED, and its data should be written
// off.
struct RemoveBody {
    QString member;
    Force force = Force::No;
    bool isLost = false;
};
[[nodiscard]] Result<RemoveBody> parseRemoveBody(const QByteArray& json);
// Another N, R or W; at least one of them.
struct SettingsBody {
    ReplicationWish replication;
    Force force = Force::No;
};
[[nodiscard]] Result<SettingsBody> parseSettingsBody(const QByteArray& json);
// Returns a member's name or id.
[[nodiscard]] Result<QString> parseMemberBody(const QByteArray& json);
// Whether the consequences of the node's own change are accepted. An empty body or an empty object means
// Force::No.
[[nodiscard]] Result<Force> parseForceBody(const QByteArray& json);
// Like parseMemberBody, but an empty body or an empty object names no member.
[[nodiscard]] Result<std::optional<QString>> parseOptionalMemberBody(const QByteArray& json);
// For requests without parameters.
[[nodiscard]] Result<void> parseNoBody(const QByteArray& json);

} // namespace ringmaster
