// SPDX-License-Identifier: GPL-3.0-or-later
// What this node itself holds: keys in conflict, the versions of a key, and where on the ring the keys lie.
#include "nodecore/engine/version/seen.h"
#include "nodecore/protocol/answers/replica.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/server/api/cursor.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

namespace {

constexpr int defaultConflicts = 100;
constexpr int maxConflicts = 1000;
constexpr int defaultParts = 256;
constexpr int maxParts = 4096;

struct OwnDataPorts {
    const OwnCopyService& copies;
    const ClusterSight& cluster;
};

void sendConflicts(const HttpReply& reply, const Result<PageOfConflicts>& page)
{
    if (!page)
        return reply.fail(page.error());
    ClientConflictsPage answer;
    for (const Conflict& conflict : page->conflicts)
        answer.conflicts.append({conflict.key.bytes(), static_cast<int>(conflict.siblings)});
    if (page->next)
        answer.nextCursor = QString::fromLatin1(encodeCursor(*page->next));
    replyWithAnswer(reply, answer);
}

void listConflicts(const OwnDataPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<ObjectCursor> cursor = decodeCursor(request.parameters.bytes(parameter::cursor));
    if (!cursor)
        return reply.fail(cursor.error());
    ports.copies.conflicts(*cursor, request.parameters.number(parameter::limit).value_or(defaultConflicts),
                           std::bind_front(sendConflicts, reply));
}

void writeVersionFields(JsonWriter& json, const Sibling& version)
{
    json.name(field::dot);
    json.hexAndCount(version.dot.actor.value, version.dot.counter);
    json.integerField(field::writtenMs, version.written.msSinceEpoch);
    if (const std::optional<WallTime> expiry = expiryOf(version))
        json.integerField(field::expiresMs, expiry->msSinceEpoch);
    if (version.tombstone)
        json.booleanField(field::deleted, true);
    else
        json.bytesField(field::value, version.value);
    writeContentType(json, version);
    if (const std::optional<VersionVector> seen = seenByWriterOf(version)) {
        json.objectField(field::seen, [&] {
            for (const VersionVector::Entry& entry : seen->entries()) {
                json.hexName(entry.actor.value);
                json.count(entry.counter);
            }
        });
    }
}

void sendHistory(const OwnDataPorts& ports, const Key& key, const HttpReply& reply)
{
    const Result<KeyHistory> history = ports.copies.history(key);
    if (!history)
        return reply.fail(history.error());
    replyWithObject(reply, [&](JsonWriter& json) {
        json.textField(field::node, ports.cluster.config().name);
        writeKey(json, key);
        json.integerField(field::keeps, history->hasRoom ? ports.cluster.config().history.versions : 0);
        json.booleanField(field::showsContentTypes, true);
        json.objectsField(field::siblings, history->siblings,
                          [&](const Sibling& sibling) { writeVersionFields(json, sibling); });
        json.objectsField(field::superseded, history->superseded, [&](const PastVersion& past) {
            writeVersionFields(json, past.version);
            json.integerField(field::supersededMs, past.superseded.msSinceEpoch);
        });
    });
}

void showHistory(const OwnDataPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    ports.copies.loadHistory(request.key,
                             [ports, key = request.key, reply] { sendHistory(ports, key, reply); });
}

void showDensity(const OwnDataPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    replyWithObject(reply, [&](JsonWriter& json) {
        json.textField(field::node, ports.cluster.config().name);
        json.arrayField(
            field::keys,
            ports.copies.density(request.parameters.number(parameter::parts).value_or(defaultParts)),
            [&](quint64 keys) { json.count(keys); });
    });
}

} // namespace

Routes ownDataRoutes(const OwnCopyService& copies, const ClusterSight& cluster)
{
    const OwnDataPorts ports{copies, cluster};
    return {
        {HttpMethod::Get,
         route::conflicts.data(),
         Permission::Read,
         handledBy(listConflicts, ports),
         {bytesParameter(parameter::cursor), numberParameter(parameter::limit, 1, maxConflicts)}},
        audited(RouteAudit::WithKeys,
                {HttpMethod::Get, route::history.data(), Permission::Read, handledBy(showHistory, ports)}),
        {HttpMethod::Get,
         route::density.data(),
         Permission::Read,
         handledBy(showDensity, ports),
         {numberParameter(parameter::parts, 1, maxParts)}},
    };
}

} // namespace ringmaster
