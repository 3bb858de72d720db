// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/flask/routes.h"

#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/api/dialects/flask/ring_changer.h"
#include "nodecore/server/api/dialects/flask/ring_request.h"
#include "nodecore/server/api/dialects/flask/token_position.h"
#include "nodecore/server/api/dialects/form_fields.h"
#include "nodecore/server/api/dialects/own_objects.h"
#include "nodecore/server/api/dialects/single_value.h"

#include <map>

namespace ringmaster {

namespace {

struct FlaskPorts {
    DialectPorts node;
    std::shared_ptr<RingChanger> ring;

    FlaskPorts forClient(const Caller& client) const { return {node.forClient(client), ring}; }
};

HttpAnswer plainText(QByteArray text)
{
    return {.contentType = "text/plain; charset=utf-8", .body = std::move(text)};
}

void routeValue(const FlaskPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    Result<FormEntry> entry = formEntry(request.http, "val");
    if (!entry)
        return reply.fail(entry.error());
    const RequestOptions options{.timeout = request.timeout, .correlation = request.correlation};
    replaceValue(ports.node.keys, entry->key, std::move(entry->value), options,
                 [reply](const RequestResult<PutResponse>& result) {
                     if (!result)
                         return reply.fail(result.error().error);
                     reply.send(plainText("OK"));
                 });
}

void fetchValue(const FlaskPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<Key> key = formKey(request.http);
    if (!key)
        return reply.fail(key.error());
    const RequestOptions options{.timeout = request.timeout, .correlation = request.correlation};
    ports.node.keys.get({*key, options}, [reply, key = *key](const RequestResult<GetResponse>& result) {
        if (!result)
            return reply.fail(result.error().error);
        const std::optional<Sibling> latest = latestValue(result->siblings);
        if (latest && !latest->value.isValidUtf8())
            return reply.fail(notText(key));
        reply.send(plainText(latest ? latest->value : QByteArray("N/A")));
    });
}

void showFirstNode(const FlaskPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<Key> key = formKey(request.http);
    if (!key)
        return reply.fail(key.error());
    const NodeHealth& node = ports.node.node;
    if (node.ring().isEmpty())
        return reply.fail({ErrorWord::Unavailable, QStringLiteral("This node does not know the ring yet.")});
    const NodeId owner = node.ring().ownerOf(slotOf(node.config().partitioner, *key));
    for (const MemberView& each : node.members().members) {
        if (each.member.id == owner)
            return reply.send(plainText(each.member.httpAddress.toUtf8()));
    }
    reply.fail({ErrorWord::Unavailable,
                QStringLiteral("This node does not know the address of %1 yet.").arg(node.nameOf(owner))});
}

QByteArray entryOf(const OwnObject& object)
{
    const std::optional<Sibling> latest = object.siblings ? latestValue(*object.siblings) : std::nullopt;
    JsonWriter json;
    json.beginArray();
    json.text(listedName(object.key));
    if (latest && latest->value.isValidUtf8())
        json.text(latest->value);
    else
        json.null();
    json.endArray();
    return json.take();
}

void clearPage(const ClientKeys& keys, const std::vector<OwnObject>& page, const HttpReply& reply,
               const std::function<void()>& goOn)
{
    // Counted down by each answer, and once here.
    const auto awaited = std::make_shared<size_t>(page.size() + 1);
    const auto oneIsDone = [awaited, goOn] {
        if (--*awaited == 0)
            goOn();
    };
    for (const OwnObject& object : page) {
        replaceValue(keys, object.key, std::nullopt, {},
                     [reply, oneIsDone](const RequestResult<PutResponse>& result) {
                         if (!result)
                             return reply.fail(result.error().error);
                         oneIsDone();
                     });
    }
    oneIsDone();
}

// Answers [[key, value], ...] with all that this node holds. The value is null if it is not text. TooLarge
// beyond OwnListing::mostBytes.
void fetchKeys(const FlaskPorts& ports, ApiRequest&, const HttpReply& reply)
{
    listOwnObjects(ports.node, reply, entryOf, [reply](const OwnListing& listing) {
        if (listing.isWhole)
            return reply.send({.body = '[' + listing.entries + ']'});
        reply.fail(
            Error{ErrorCode::TooLarge,
                  QStringLiteral("This node holds more than one answer can show. List the keys in pages "
                                 "with GET /api/v1/keys.")});
    });
}

// Deletes every key that the node is a replica of, on all its replicas, and answers "OK". Stops at the first
// key that cannot be deleted, and answers with that error.
void clearHeldValues(const DialectPorts& ports, const HttpReply& reply)
{
    const auto clear = [keys = ports.keys, reply](const std::vector<OwnObject>& page,
                                                  const std::function<void()>& goOn) {
        clearPage(keys, page, reply, goOn);
    };
    walkOwnObjects(ports.copies, reply, clear,
                   [reply] { reply.send({.contentType = "text/plain", .body = "OK"}); });
}

void showHashRing(const FlaskPorts& ports, ApiRequest&, const HttpReply& reply)
{
    const NodeHealth& node = ports.node.node;
    const MembersView view = node.members();
    std::map<NodeId, QByteArray> addresses;
    for (const MemberView& each : view.members)
        addresses.emplace(each.member.id, each.member.httpAddress.toUtf8());
    // Of tokens between the same two positions only the first has keys.
    std::map<quint64, NodeId> owners;
    for (const Token& token : node.ring().tokens())
        owners.emplace(positionOfToken(node.config().partitioner, token.slot), token.node);
    JsonWriter json;
    json.beginObject();
    json.name("ring");
    json.beginObject();
    for (const auto& [position, owner] : owners)
        json.textField(QByteArray::number(position), addresses[owner]);
    json.endObject();
    json.name("_sorted_keys");
    json.beginArray();
    for (const auto& [position, owner] : owners)
        json.count(position);
    json.endArray();
    json.endObject();
    reply.send({.body = json.take()});
}

RingScene sceneOf(const ClusterSight& cluster)
{
    return {cluster.config().partitioner, cluster.members()};
}

void setHashRing(const FlaskPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    Result<QueryReader> fields = formFields(request.http);
    if (!fields)
        return reply.fail(fields.error());
    const std::optional<QByteArray> data = fields->bytes("data");
    if (const Result<void> read = fields->finish(); !read)
        return reply.fail(read.error());
    Result<std::vector<RingStep>> steps =
        parseWholeRing(data.value_or(QByteArray()), sceneOf(ports.node.node));
    if (!steps)
        return reply.fail(steps.error());
    ports.ring->carryOut(*std::move(steps), reply);
}

// These paths change the cluster by GET. A HEAD must not, and neither must a page of another site that a
// person's browser shows. Browsers tell the latter by Sec-Fetch-Site, but only to localhost and over HTTPS.
// Elsewhere each request of a browser may be a page's. A page can hide its Referer, but not the User-Agent.
std::optional<HttpRefusal> refusedAsUnmeant(const HttpRequest& request)
{
    if (request.isHead())
        return HttpRefusal{ErrorWord::MethodNotAllowed,
                           QStringLiteral("This path changes the cluster. It takes GET only.")};
    const bool isBrowser =
        request.field("Referer") || request.field("User-Agent").value_or("").startsWith("Mozilla/");
    const QByteArrayView site = request.field("Sec-Fetch-Site").value_or(isBrowser ? "unknown" : "none");
    if (site != "none" && site != "same-origin")
        return HttpRefusal{
            ErrorWord::Forbidden,
            QStringLiteral("This request may come from a web page, which must not change the cluster. Send "
                           "it with a program such as curl.")};
    return std::nullopt;
}

template <Result<RingStep> (*parse)(QByteArrayView, const RingScene&)>
void changeRing(const FlaskPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const std::optional<HttpRefusal> refused = refusedAsUnmeant(request.http))
        return reply.fail(*refused);
    Result<RingStep> step = parse(request.path.front().encoded, sceneOf(ports.node.node));
    if (!step)
        return reply.fail(step.error());
    ports.ring->carryOut({*std::move(step)}, reply);
}

void clearCache(const FlaskPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const std::optional<HttpRefusal> refused = refusedAsUnmeant(request.http))
        return reply.fail(*refused);
    if (!ports.node.mayBeCleared)
        return reply.fail(
            {ErrorWord::Forbidden,
             QStringLiteral(
                 "This node does not delete all its keys at once. Delete them one by one, or start "
                 "the nodes of a test cluster with --allow-clear-cache.")});
    clearHeldValues(ports.node, reply);
}

} // namespace

RouteFamily flaskDialect(const DialectPorts& node)
{
    const FlaskPorts ports{node, std::make_shared<RingChanger>(node.node, node.tls)};
    const auto get = [&ports](const char* path, Permission permission,
                              void (*handle)(const FlaskPorts&, ApiRequest&, const HttpReply&),
                              std::vector<ParameterRule> parameters = {}) {
        return Route{HttpMethod::Get, path, permission, handledBy(handle, ports), std::move(parameters)};
    };
    const ParameterRule key = bytesParameter(QLatin1StringView("key"));
    const ParameterRule val = bytesParameter(QLatin1StringView("val"));
    const ParameterRule data = bytesParameter(QLatin1StringView("data"));
    return {.root = "/route",
            .errors = textError,
            .routes = {
                get("/route", Permission::ReadKeys, fetchValue, {key}),
                {HttpMethod::Post, "/route", Permission::WriteKeys, handledBy(routeValue, ports), {key, val}},
                get("/route_test", Permission::Read, showFirstNode, {key}),
                audited(RouteAudit::WithKeys, get("/fetch_keys", Permission::Read, fetchKeys)),
                get("/hash_ring", Permission::Read, showHashRing),
                audited(RouteAudit::WithBody, {HttpMethod::Post,
                                               "/hash_ring",
                                               Permission::Administer,
                                               handledBy(setHashRing, ports),
                                               {data}}),
                get("/add_node/{position/address}", Permission::Administer, changeRing<parseAddNode>),
                get("/remove_node/{address}", Permission::Administer, changeRing<parseRemoveNode>),
                get("/clear_cache", Permission::Administer, clearCache),
            }};
}

} // namespace ringmaster
