// SPDX-License-Identifier: GPL-3.0-or-later
// Routes that read and list keys.
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/listing_words.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/reach_words.h"
#include "nodecore/protocol/words/request_words.h"
#include "nodecore/protocol/words/verb_words.h"
#include "nodecore/server/api/clock_json.h"
#include "nodecore/server/api/cursor.h"
#include "nodecore/server/api/native/key_calls.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/native/stored_type.h"
#include "nodecore/server/api/node_json.h"
#include "nodecore/server/api/secret_refusal.h"
#include "nodecore/server/modify/shown_value.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int defaultKeysPage = 100;
constexpr int maxKeysPage = wire::maxKeysInPage;

HttpAnswer readAnswer(const RequestResult<GetResponse>& result, const Key& key, AnswerParts with,
                      const KeyPorts& ports)
{
    JsonWriter json(1024);
    const int status = result ? beginRead(json, *result, key, with, ports)
                              : beginFailure(json, result.error(), nullptr, with, ports);
    json.endObject();
    return {.status = status, .body = json.take()};
}

void getValue(const KeyPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    const RequestOptions options = optionsOf(request, ofReads);
    const AnswerParts with{.trace = options.wantsTrace, .onlyNewest = wantsNewest(request)};
    ports.keys.get({request.key, options},
                   [reply, ports, key = request.key, with](const RequestResult<GetResponse>& result) {
                       if (reply.isAwaited())
                           reply.send(readAnswer(result, key, with, ports));
                   });
}

// A value is a client's text. The policy gives it an origin of its own, without scripts, forms or requests.
// context: of the read; it is the entity tag. noneMatch: the request's If-None-Match.
void sendRaw(const HttpReply& reply, const Sibling& value, const QByteArray& context,
             const QByteArray& noneMatch)
{
    const QByteArray tag = '"' + context + '"';
    QByteArray fields = "ETag: " + tag +
                        "\r\nCache-Control: private, no-cache\r\n"
                        "Content-Security-Policy: sandbox; default-src 'none'\r\n"
                        "Cross-Origin-Resource-Policy: same-origin\r\n"
                        "X-Content-Type-Options: nosniff\r\n";
    if (noneMatch == "*" || noneMatch == context || noneMatch.contains(tag))
        return reply.send({.status = 304, .contentType = {}, .moreFields = fields});
    const ContentLabel label = labelOf(contentTypeIn(value.metadata));
    if (!label.coding.isEmpty())
        fields += "Content-Encoding: " + label.coding + "\r\n";
    reply.send({.contentType = label.type, .body = value.value, .moreFields = fields});
}

void getRaw(const KeyPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    const QByteArray noneMatch = request.http.field("If-None-Match").value_or(QByteArrayView()).toByteArray();
    const AnswerParts with{.onlyNewest = wantsNewest(request)};
    ports.keys.get({request.key, optionsOf(request, ofReads)}, [reply, ports, key = request.key, noneMatch,
                                                                with](RequestResult<GetResponse> result) {
        if (!reply.isAwaited())
            return;
        if (result)
            result->siblings.hideOverwritten();
        const auto view = viewOfRead(result ? result->siblings : SiblingSet(), with);
        if (std::ranges::count(view.siblings, false, &Sibling::tombstone) == 1 && view.left == 0 &&
            showsAnyValue(result->siblings))
            return sendRaw(reply, *std::ranges::find(view.siblings, false, &Sibling::tombstone),
                           ports.keys.tokens().tokenOf(view.context, result->siblings, key), noneMatch);
        HttpAnswer answer = readAnswer(result, key, with, ports);
        answer.status = answer.status == 200 ? 300 : answer.status;
        reply.send(std::move(answer));
    });
}

void writeGaps(JsonWriter& json, const std::vector<ListingGap>& gaps, const NodeNames& names)
{
    json.objectsField(reach_word::gaps, gaps, [&](const ListingGap& gap) {
        json.integerField(reach_word::first, gap.first.value);
        json.integerField(reach_word::last, gap.last.value);
        json.arrayField(field::missing, gap.missing, [&](NodeId node) { json.text(names.nameOf(node)); });
    });
}

void writeKeysPage(JsonWriter& json, const PageOfKeys& page, const NodeNames& names)
{
    json.objectsField(field::keys, page.keys, [&](const Key& key) { writeKey(json, key); });
    writeNextCursor(json, page.next);
    json.integerField(field::nextSlot, page.next ? page.next->slot.value : slotCount);
    if (!page.gaps.empty())
        writeGaps(json, page.gaps, names);
}

void listKeys(const KeyPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    Result<ObjectCursor> cursor = decodeCursor(request.parameters.bytes(parameter::cursor));
    if (!cursor)
        return reply.fail(cursor.error());
    const Slot first{static_cast<quint16>(request.parameters.number(parameter::first).value_or(0))};
    const Slot last{
        static_cast<quint16>(request.parameters.number(parameter::last).value_or(lastSlot.value))};
    if (cursor->slot < first)
        cursor = ObjectCursor{first, std::nullopt};
    if (cursor->slot > last)
        return reply.fail(Error{ErrorCode::Malformed,
                                QStringLiteral("The parameter \"last\" must not lie before \"first\" or "
                                               "before the cursor.")});
    const int limit = request.parameters.number(parameter::limit).value_or(defaultKeysPage);
    ports.keys.keys({.partitioner = ports.names.config().partitioner,
                     .from = *cursor,
                     .prefix = request.parameters.bytes(parameter::prefix),
                     .limit = limit,
                     .last = last,
                     .allowsGaps = request.parameters.flag(reach_word::partial).value_or(false)},
                    [reply, ports](const RequestResult<PageOfKeys>& page) {
                        if (!reply.isAwaited())
                            return;
                        if (page)
                            return replyWithObject(
                                reply, [&](JsonWriter& json) { writeKeysPage(json, *page, ports.names); });
                        JsonWriter json;
                        const int status = beginFailure(json, page.error(), nullptr, {}, ports);
                        json.endObject();
                        reply.send({.status = status, .body = json.take()});
                    });
}

void writeReplica(JsonWriter& json, const PlacementReplica& replica, const NodeNames& names)
{
    json.textField(field::node, names.nameOf(replica.node));
    json.name(field::id);
    json.hex(replica.node.value);
    json.textField(field::role, wordOf(ReplicaRole::Primary));
    json.booleanField(field::reachable, replica.reachable);
    json.booleanField("asked", replica.reachable || replica.siblings.has_value());
    if (replica.siblings) {
        // Beside a value, what has expired would look like a conflict, or like a replica that is behind.
        json.objectsField(field::siblings,
                          replica.set.hasValue() ? replica.set.siblings() : *replica.siblings,
                          [&](const Sibling& sibling) {
                              json.name(field::dot);
                              json.hexAndCount(sibling.dot.actor.value, sibling.dot.counter);
                              json.booleanField(field::deleted, sibling.tombstone);
                              json.integerField(field::bytes, sibling.value.size());
                              writeContentType(json, sibling);
                              writeClockOfJoin(json, sibling, replica.set);
                          });
    } else {
        json.textField(field::error, replica.error);
    }
}

// Returns at most `most` bytes. Does not end within a character of UTF-8, so that text remains text.
QByteArray beginningOf(const QByteArray& value, qsizetype most)
{
    const auto isContinuation = [&value](qsizetype at) { return (value.at(at) & 0xC0) == 0x80; };
    qsizetype end = std::min(most, value.size());
    while (end < value.size() && end > std::max<qsizetype>(most - 3, 0) && isContinuation(end))
        --end;
    return value.first(end);
}

// Describes what a read of all replicas that have answered would return.
void writeSummary(JsonWriter& json, const PlacementView& view, const NodeNames& names, int previewBytes)
{
    SiblingSet merged;
    for (const PlacementReplica& replica : view.preferenceList)
        merged.merge(replica.set);
    merged.hideExpired(view.at);
    std::vector<Sibling> values = merged.siblings();
    std::erase_if(values, [](const Sibling& sibling) { return sibling.tombstone; });
    qint64 bytes = 0;
    for (const Sibling& value : values)
        bytes += value.value.size();
    json.objectField(field::summary, [&] {
        json.countField(field::siblings, values.empty() ? 0 : merged.siblingCount());
        json.integerField(field::bytes, bytes);
        json.arrayField(field::behind, view.preferenceList, [&](const PlacementReplica& replica) {
            if (replica.siblings && (!replica.set.context().descends(merged.context()) ||
                                     replica.set.lastRenewal() < merged.lastRenewal()))
                json.text(names.nameOf(replica.node));
        });
        if (!values.empty()) {
            json.bytesField(field::preview, beginningOf(values.front().value, previewBytes));
            writeContentType(json, values.front());
            if (const Ttl left = timeLeft(values.front(), view.at); left != noTtl)
                json.integerField(field::ttlS, std::chrono::ceil<std::chrono::seconds>(left).count());
        }
    });
}

void writePlacement(JsonWriter& json, const Key& key, const PlacementView& view, const NodeNames& names,
                    std::optional<int> previewBytes)
{
    writeKey(json, key);
    json.textField(field::position, QByteArray("0x" + view.position.toString().toLatin1()));
    json.integerField(field::slot, view.slot.value);
    json.objectsField(field::preferenceList, view.preferenceList,
                      [&](const PlacementReplica& replica) { writeReplica(json, replica, names); });
    if (previewBytes)
        writeSummary(json, view, names, *previewBytes);
}

void showPlacement(const KeyPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const std::optional<int> preview = request.parameters.number(parameter::preview);
    ports.keys.placement(request.key,
                         [reply, ports, key = request.key, preview](const Result<PlacementView>& view) {
                             if (!view)
                                 reply.fail(view.error());
                             else if (reply.isAwaited())
                                 replyWithObject(reply, [&](JsonWriter& json) {
                                     writePlacement(json, key, *view, ports.names, preview);
                                 });
                         });
}

} // namespace

Routes keyRoutes(KeyService& keys, const TraceService& traces, const NodeNames& names)
{
    const KeyPorts ports{keys, traces, names};
    std::vector<ParameterRule> ofRead = requestParameters(ofReads, keys);
    ofRead.push_back(flagParameter(parameter::stale));
    ofRead.push_back(flagParameter(verb_word::newest));
    return {
        {HttpMethod::Get, route::value.data(), Permission::ReadKeys, handledBy(getValue, ports), ofRead},
        {HttpMethod::Get, route::raw.data(), Permission::ReadKeys, handledBy(getRaw, ports), ofRead},
        {HttpMethod::Get,
         route::placement.data(),
         Permission::ReadKeys,
         handledBy(showPlacement, ports),
         {numberParameter(parameter::preview, 1, maxPreviewBytes)}},
        {HttpMethod::Get,
         route::keys.data(),
         Permission::ReadKeys,
         handledBy(listKeys, ports),
         {bytesParameter(parameter::prefix), plusParameter(), bytesParameter(parameter::cursor),
          numberParameter(parameter::limit, 1, maxKeysPage),
          numberParameter(parameter::first, 0, lastSlot.value),
          numberParameter(parameter::last, 0, lastSlot.value), flagParameter(reach_word::partial)}},
    };
}

} // namespace ringmaster
