// SPDX-License-Identifier: GPL-3.0-or-later
// Routes for repair.
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

namespace {

struct RepairPorts {
    RepairService& repair;
    const NodeHealth& node;
};

void showHints(const RepairPorts& ports, ApiRequest&, const HttpReply& reply)
{
    ClientHints hints = hintsAnswer(ports.node.stats(), ports.node);
    hints.node = ports.node.config().name;
    replyWithAnswer(reply, hints);
}

void repairNow(const RepairPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const std::optional<int> number = request.parameters.number(parameter::slot);
    const std::optional<Slot> slot =
        number ? std::optional(Slot{static_cast<quint16>(*number)}) : std::nullopt;
    replyWithObject(reply, [&](JsonWriter& json) {
        json.textField(field::node, ports.node.config().name);
        json.integerField(field::peers, ports.repair.repairNow(slot));
    });
}

void scrubNow(const RepairPorts& ports, ApiRequest&, const HttpReply& reply)
{
    const quint64 passes = ports.node.stats().integrity.scrub.passes;
    ports.repair.scrubNow();
    replyWithObject(reply, [&](JsonWriter& json) {
        json.textField(field::node, ports.node.config().name);
        json.countField(field::objects, ports.node.stats().totals.objects);
        json.countField(field::passes, passes);
    });
}

} // namespace

Routes repairRoutes(RepairService& repair, const NodeHealth& node)
{
    const RepairPorts ports{repair, node};
    return {
        {HttpMethod::Get, route::hints.data(), Permission::Read, handledBy(showHints, ports)},
        {HttpMethod::Post,
         route::repair.data(),
         Permission::Operate,
         handledBy(repairNow, ports),
         {numberParameter(parameter::slot, 0, lastSlot.value)}},
        {HttpMethod::Post, route::scrub.data(), Permission::Operate, handledBy(scrubNow, ports)},
    };
}

} // namespace ringmaster
