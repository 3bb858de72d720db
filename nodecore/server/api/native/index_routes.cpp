// SPDX-License-Identifier: GPL-3.0-or-later
// Routes that list, add and remove indexes.
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/answers/indexes.h"
#include "nodecore/protocol/route.h"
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

ClientIndex indexAnswer(const IndexView& index, const NodeNames& names)
{
    ClientIndex answer{.prefix = index.prefix, .isComplete = index.isComplete};
    for (const IndexView::OnMember& member : index.members)
        answer.members.append({names.nameOf(member.node), member.stage, member.percent});
    std::ranges::sort(answer.members, {}, &ClientIndex::OnMember::node);
    return answer;
}

void sendIndexes(const IndexRoutePorts& ports, const HttpReply& reply)
{
    QList<ClientIndex> indexes;
    for (const IndexView& index : ports.service.indexes())
        indexes.append(indexAnswer(index, ports.names));
    replyWithObject(reply, [&](JsonWriter& json) {
        FieldWriter fields(json);
        fields(range_word::indexes, indexes);
        json.countField(range_word::mendedRows, ports.service.mendedIndexRows());
    });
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
