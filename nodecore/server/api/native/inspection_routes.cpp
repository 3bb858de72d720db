// SPDX-License-Identifier: GPL-3.0-or-later
// Routes that look into this node's replica: hash trees, copies, tombstones, hot and large keys.
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/inspection_words.h"
#include "nodecore/server/api/cursor.h"
#include "nodecore/server/api/native/inspection_json.h"
#include "nodecore/server/api/native/routes.h"

namespace ringmaster {

namespace {

struct InspectionPorts {
    Inspector inspector;
    const ClusterSight& cluster;
};

template <class... Fields>
void sendInspected(const InspectionPorts& ports, const HttpReply& reply, const Fields&... fields)
{
    replyWithObject(reply, [&](JsonWriter& json) {
        json.textField(field::node, ports.cluster.config().name);
        writeFields(json, fields...);
    });
}

// list: passes the page that begins at the request's cursor to its second argument.
template <class List>
void sendInspectedPage(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply, List list)
{
    const Result<ObjectCursor> cursor = decodeCursor(request.parameters.bytes(parameter::cursor));
    if (!cursor)
        return reply.fail(cursor.error());
    list(*cursor, [ports, reply](const auto& page) {
        if (!page)
            return reply.fail(page.error());
        sendInspected(ports, reply, *page);
    });
}

Slot slotIn(const ApiRequest& request, QLatin1StringView name, Slot otherwise)
{
    return Slot{static_cast<quint16>(request.parameters.number(name).value_or(otherwise.value))};
}

Result<SharedRange> sharedRangeIn(const ApiRequest& request, const ClusterSight& cluster)
{
    const QString name = QString::fromUtf8(request.parameters.bytes(parameter::peer));
    if (name.isEmpty())
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The parameter \"peer\" is missing. Give the name "
                                      "of the member to compare this node with."));
    for (const MemberReach& member : cluster.reach()) {
        if (member.name == name)
            return SharedRange{
                member.node,
                {slotIn(request, parameter::first, Slot{0}), slotIn(request, parameter::last, lastSlot)}};
    }
    return failure(ErrorCode::Absent, QStringLiteral("The cluster has no member \"%1\".").arg(name.left(64)));
}

void showTree(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<SharedRange> shared = sharedRangeIn(request, ports.cluster);
    if (!shared)
        return reply.fail(shared.error());
    const Slot towards = slotIn(request, parameter::slot, shared->range.first);
    sendInspected(ports, reply, ports.inspector.treePath(*shared, towards));
}

void listCopies(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<SharedRange> shared = sharedRangeIn(request, ports.cluster);
    if (!shared)
        return reply.fail(shared.error());
    sendInspectedPage(
        ports, request, reply, [&](const ObjectCursor& cursor, const Inspector::Done<PageOfCopies>& done) {
            const ObjectCursor from =
                cursor.slot < shared->range.first ? ObjectCursor{shared->range.first, std::nullopt} : cursor;
            if (from.slot > shared->range.last)
                return done(failure(
                    ErrorCode::Malformed,
                    QStringLiteral("The parameter \"last\" must not lie before \"first\" or before the "
                                   "cursor. List a range that wraps around in two parts.")));
            ports.inspector.copies(*shared, from, done);
        });
}

void listTombstones(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    sendInspectedPage(ports, request, reply, [&](const ObjectCursor& from, const auto& done) {
        ports.inspector.tombstones(from, done);
    });
}

void listLargest(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    sendInspectedPage(ports, request, reply, [&](const ObjectCursor& from, const auto& done) {
        ports.inspector.largest(from, done);
    });
}

void showReapState(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    sendInspected(ports, reply, ports.inspector.reapState(request.key), ports.cluster);
}

void showHotSpots(const InspectionPorts& ports, ApiRequest&, const HttpReply& reply)
{
    sendInspected(ports, reply, ports.inspector.hotSpots());
}

} // namespace

Routes inspectionRoutes(const Inspector& inspector, const ClusterSight& cluster)
{
    const InspectionPorts ports{inspector, cluster};
    const ParameterRule peer = bytesParameter(parameter::peer);
    const ParameterRule first = numberParameter(parameter::first, 0, lastSlot.value);
    const ParameterRule last = numberParameter(parameter::last, 0, lastSlot.value);
    const ParameterRule slot = numberParameter(parameter::slot, 0, lastSlot.value);
    const ParameterRule cursor = bytesParameter(parameter::cursor);
    return {
        {HttpMethod::Get,
         route::tree.data(),
         Permission::Read,
         handledBy(showTree, ports),
         {peer, first, last, slot}},
        {HttpMethod::Get,
         route::copies.data(),
         Permission::Read,
         handledBy(listCopies, ports),
         {peer, first, last, cursor}},
        {HttpMethod::Get,
         route::tombstones.data(),
         Permission::Read,
         handledBy(listTombstones, ports),
         {cursor}},
        {HttpMethod::Get, route::reaping.data(), Permission::Read, handledBy(showReapState, ports)},
        {HttpMethod::Get, route::largest.data(), Permission::Read, handledBy(listLargest, ports), {cursor}},
        {HttpMethod::Get, route::hot.data(), Permission::Read, handledBy(showHotSpots, ports)},
    };
}

} // namespace ringmaster
