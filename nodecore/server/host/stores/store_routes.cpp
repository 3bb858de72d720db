// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/stores/store_routes.h"

#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/store_words.h"
#include "nodecore/protocol/words/strict_words.h"
#include "nodecore/server/api/node_json.h"

#include <algorithm>

namespace ringmaster {

namespace {

std::vector<SetAsideStore> setAsideStoresOf(const StoreRoutePorts& ports)
{
    return ports.dataFolder.isEmpty() ? std::vector<SetAsideStore>() : unmergedStoresIn(ports.dataFolder);
}

void writeMergeProgress(JsonWriter& json, const SetAsideMerge::Progress& progress)
{
    json.name(store_word::merge);
    json.beginObject();
    json.textField(store_word::folder, progress.folder);
    json.booleanField(store_word::running, progress.isRunning);
    json.countField(store_word::merged, progress.merged);
    json.countField(store_word::skipped, progress.skipped);
    json.name(store_word::firstSkipped);
    json.beginArray();
    for (const auto& [key, why] : progress.firstSkipped) {
        json.beginObject();
        writeKey(json, key);
        json.textField(field::message, why);
        json.endObject();
    }
    json.endArray();
    if (progress.strictVersion != 0)
        json.countField(strict_word::version, progress.strictVersion);
    if (!progress.problem.isEmpty())
        json.textField(store_word::problem, progress.problem);
    json.endObject();
}

// The answer of all three routes.
void showStore(const StoreRoutePorts& ports, ApiRequest& /*request*/, const HttpReply& reply)
{
    const RefillView refill = ports.node.status().stats().refill;
    JsonWriter json;
    json.beginObject();
    json.textField(field::node, ports.node.config().name);
    json.textField(store_word::clusterId, ports.node.status().members().clusterId);
    json.textField(store_word::condition, store_word::wordOf(refill.condition));
    json.countField(store_word::lostSlots, refill.lostSlots);
    json.booleanField(store_word::awaitsAcceptance, refill.awaitsAcceptance);
    if (const std::optional<Error> refusal = ports.node.status().refusalOfClients();
        refusal && ports.node.hello().store.value_or(StoreClaim{}).isOutdated)
        json.textField(store_word::outdated, refusal->message);
    json.name(store_word::setAside);
    json.beginArray();
    for (const SetAsideStore& store : setAsideStoresOf(ports)) {
        json.beginObject();
        json.textField(store_word::folder, store.name);
        json.textField(store_word::folderPath, store.path);
        json.integerField(store_word::bytes, store.bytes);
        json.endObject();
    }
    json.endArray();
    if (!ports.merge.progress().folder.isEmpty())
        writeMergeProgress(json, ports.merge.progress());
    json.endObject();
    reply.send({.body = json.take()});
}

void acceptLoss(const StoreRoutePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const Result<void> accepted = ports.node.acceptLoss(); !accepted)
        return reply.fail(accepted.error());
    showStore(ports, request, reply);
}

// The name is only compared with those that exist, so it never becomes a path.
void mergeSetAside(const StoreRoutePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const QString name = QString::fromUtf8(request.parameters.bytes(store_word::folder));
    const std::vector<SetAsideStore> stores = setAsideStoresOf(ports);
    const auto found = std::find_if(stores.begin(), stores.end(),
                                    [&name](const SetAsideStore& store) { return store.name == name; });
    if (found == stores.end())
        return reply.fail(
            Error{ErrorCode::Malformed,
                  QStringLiteral("%1 has no folder \"%2\" that is set aside and not merged yet. "
                                 "GET %3 lists them.")
                      .arg(ports.node.config().name, name.left(64), route::store)});
    if (const Result<void> started = ports.merge.start(*found); !started)
        return reply.fail(started.error());
    showStore(ports, request, reply);
}

} // namespace

RouteFamily storeRoutes(const StoreRoutePorts& ports)
{
    return {.routes = {
                {HttpMethod::Get, route::store.data(), Permission::Read, handledBy(showStore, ports)},
                {HttpMethod::Post, route::acceptLoss.data(), Permission::Administer,
                 handledBy(acceptLoss, ports)},
                {HttpMethod::Post,
                 route::mergeStore.data(),
                 Permission::Administer,
                 handledBy(mergeSetAside, ports),
                 {bytesParameter(store_word::folder)}},
            }};
}

} // namespace ringmaster
