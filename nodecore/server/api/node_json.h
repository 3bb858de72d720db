// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the node's values as JSON; see resources/manual/clients/http-api.md for the format.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/engine/version/read_view.h"
#include "nodecore/protocol/answers/stats.h"
#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/api/outside_stats.h"

namespace ringmaster {

void writeKey(JsonWriter& json, const Key& key); // writes "key" or "key_base64"
void writeQuorum(JsonWriter& json, const QuorumReport& quorum, const NodeNames& names);
// Writes "content_type" if the version has one.
void writeContentType(JsonWriter& json, const Sibling& version);
// The sibling set of a key, as a client gets it.
struct ShownSet {
    const Key& key;
    const SiblingSet& set;
    TokenIssuer tokens; // its secrets are not empty
    ReadView view;      // made from `set`
};
// Writes "siblings" and, if the view does not contain all of them, "siblings_left".
void writeSiblings(JsonWriter& json, const ShownSet& shown);
void writeContext(JsonWriter& json, const ShownSet& shown);

// Writes a complete object; without the steps, a summary.
void writeTrace(JsonWriter& json, const RequestTrace& trace, const NodeNames& names, bool withSteps);
// Leaves the name of the node empty.
ClientHints hintsAnswer(const StatsView& stats, const NodeNames& names);

void writeReplication(JsonWriter& json, const Replication& replication); // writes "replicas" and the quorums

// Write the fields of whole answers, to which the event stream adds its own.
void writeMembersInto(JsonWriter& json, const ClusterSight& cluster);
void writeStatsInto(JsonWriter& json, const NodeHealth& node, const OutsideStats& outside);

void writeStrictPrefixes(JsonWriter& json, const StrictPrefixes& prefixes);

} // namespace ringmaster
