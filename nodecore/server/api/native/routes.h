// SPDX-License-Identifier: GPL-3.0-or-later
// The routes of the native API (resources/manual/clients/http-api.md), grouped by subject. Each group uses
// only the services in its signature; these must outlive the routes and all replies.
//
// Callbacks of the engine must copy what they need, because the request is gone by then.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/server/api/outside_stats.h"
#include "nodecore/server/http/hosts.h"
#include "nodecore/server/http/routing/route.h"

#include <functional>

namespace ringmaster {

class FaultPort;
class Inspector;
class RecentLog;
class WebGui;

using Routes = std::vector<Route>;
using OutsideSource = std::function<OutsideStats()>;

Routes keyRoutes(KeyService& keys, const TraceService& traces, const NodeNames& names);
Routes writeRoutes(KeyService& keys, const TraceService& traces, const NodeNames& names);
Routes updateRoutes(KeyService& keys, const TraceService& traces, const NodeNames& names);
Routes batchRoutes(KeyService& keys, const TraceService& traces, const NodeNames& names);
Routes rangeRoutes(KeyService& keys, const TraceService& traces, const NodeNames& names);
Routes indexRoutes(IndexService& indexes, const NodeNames& names);
Routes bulkRoutes(KeyService& keys);
Routes clusterRoutes(const ClusterSight& cluster);
// /health, /metrics and the statistics. While isStopping is true, /health fails; the flag must outlive the
// routes.
Routes healthRoutes(NodeHealth& node, const OutsideSource& outside, HostPolicy::Scheme scheme,
                    const bool& isStopping, const std::function<QString()>& redisAddress);
Routes traceRoutes(TraceService& traces, const NodeNames& names, const Clock* clock); // may be null
Routes repairRoutes(RepairService& repair, const NodeHealth& node);
Routes ownDataRoutes(const OwnCopyService& copies, const ClusterSight& cluster);
Routes inspectionRoutes(const Inspector& inspector, const ClusterSight& cluster);
Routes changeRoutes(RingChangeService& changes, const ClusterSight& cluster);
Routes redisRoutes(RingChangeService& changes);
Routes strictRoutes(StrictService& service, const ClusterSight& cluster, KeyService& keys);
Routes faultRoutes(FaultPort* faults, const ClusterSight& cluster); // null: fault injection is disabled
Routes logRoutes(const RecentLog* log, const NodeNames& names);     // null: the node keeps no lines
// "/", the files of the web page, and the path of the event stream.
Routes frontRoutes(WebGui& gui, const NodeNames& names, HostPolicy::Scheme scheme);

// Answers with a struct of protocol/answers.
void replyWithAnswer(const HttpReply& reply, const auto& answer)
{
    JsonWriter json(4096);
    FieldWriter(json).write(answer);
    reply.send({.body = json.take()});
}

// Answers with an object whose fields writeFields(JsonWriter&) writes.
void replyWithObject(const HttpReply& reply, const auto& writeFields)
{
    JsonWriter json(4096);
    json.beginObject();
    writeFields(json);
    json.endObject();
    reply.send({.body = json.take()});
}

// Returns the parameter "prefix" of a change of the cluster. The empty prefix must be asked for.
[[nodiscard]] Result<QByteArray> prefixIn(const ApiRequest& request);

// Returns the URL of this node for hints to people, such as "https://db1:8101".
QString urlOfNode(const NodeConfig& config, HostPolicy::Scheme scheme);

// Returns why this request must not open the event stream; nothing if it may.
std::optional<HttpRefusal> judgeEventHandshake(const HttpRequest& request);

} // namespace ringmaster
