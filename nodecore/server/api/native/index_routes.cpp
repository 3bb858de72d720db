// SPDX-License-Identifier: GPL-3.0-or-later
// Routes that list, add and remove indexes.
#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/range_words.h"
#include "nodecore/server/api/native/routes.h"

#include <algorithm>
#include <vector>

namespace ringmaster {

namespace {

struct IndexRoutePorts {
    IndexService& service;
    const NodeNames& names;
};

void writeIndex(JsonWriter& json, IndexView index, const NodeNames& names)
{
    std::ranges::sort(index.members, {},
                      [&names](const IndexView::OnMember& member) { return names.nameOf(member.node); });
    json.beginObject();
    json.bytesField(range_word::prefix, index.prefix);
    json.booleanField(range_word::complete, index.isComplete);
    json.name(field::members);
    json.beginArray();
    for (const IndexView::OnMember& member : index.members) {
        json.beginObject();
        json.textField(field::node, names.nameOf(member.node));
        json.textField(field::state, wordOf(member.stage));
        json.integerField(range_word::percent, member.percent);
        json.endObject();
    }
    json.endArray();
    json.endObject();
}

void sendIndexes(const IndexRoutePorts& ports, const HttpReply& reply)
{
    JsonWriter json;
    json.beginObject();
    json.name(range_word::indexes);
    json.beginArray();
    for (const IndexView& index : ports.service.indexes())
        writeIndex(json, index, ports.names);
    json.endArray();
    json.countField(range_word::mendedRows, ports.service.mendedIndexRows());
    json.endObject();
    reply.send({.body = json.take()});
}

void listIndexes(const IndexRoutePorts& ports, ApiRequest&, const HttpReply& reply)
{
    sendIndexes(ports, reply);
}

template <auto Change>
void changeIndex(const IndexRoutePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<QByteArray> prefix = prefixIn(request);
    if (!prefix)
        return reply.fail(prefix.error());
    (ports.service.*Change)(*prefix, [ports, reply](const Result<void>& changed) {
        if (changed)
            sendIndexes(ports, reply);
        else
            reply.fail(changed.error());
    });
}

} // namespace

Routes indexRoutes(IndexService& indexes, const NodeNames& names)
{
    const IndexRoutePorts ports{indexes, names};
    const std::vector<ParameterRule> prefix{bytesParameter(parameter::prefix), plusParameter()};
    const char* const path = route::indexes.data();
    return {
        {HttpMethod::Get, path, Permission::Read, handledBy(listIndexes, ports)},
        audited(RouteAudit::WithBody, {HttpMethod::Put, path, Permission::Administer,
                                       handledBy(changeIndex<&IndexService::addIndex>, ports), prefix}),
        audited(RouteAudit::WithBody, {HttpMethod::Delete, path, Permission::Administer,
                                       handledBy(changeIndex<&IndexService::removeIndex>, ports), prefix})};
}

} // namespace ringmaster
