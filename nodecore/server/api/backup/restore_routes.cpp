// SPDX-License-Identifier: GPL-3.0-or-later
// The route that restores keys.
#include "nodecore/base/reserved_keys.h"
#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/backup_words.h"
#include "nodecore/server/access/audit_log.h"
#include "nodecore/server/api/backup/backup_routes.h"
#include "nodecore/server/api/backup/key_restore.h"
#include "nodecore/server/api/side_by_side.h"

#include <QTimer>

namespace ringmaster {

namespace {

// Of one request. Each key holds its present values in memory, and the first keys show how large these are.
constexpr size_t keysRestoredAtOnce = 32;
constexpr size_t smallKeysRestoredAtOnce = 256; // they share the engine's batches
constexpr qsizetype smallRestoredBytes = 16 * 1024;

// Joins a body that arrives in parts, because the siblings of one key may exceed the server's limit for a
// body. A node keeps one such body, and drops it if the next part does not come.
class Upload {
public:
    Upload()
    {
        m_patience.setSingleShot(true);
        m_patience.setInterval(std::chrono::minutes(1));
        m_patience.callOnTimeout([this] { m_bytes.clear(); });
    }

    Result<void> add(const QByteArray& name, qsizetype offset, const QByteArray& part)
    {
        if (offset == 0) {
            m_name = name;
            m_bytes.clear();
        }
        if (name != m_name || offset != m_bytes.size())
            return failure(
                ErrorCode::Unavailable,
                QStringLiteral("This node does not have the earlier parts. Send all of them again."));
        if (offset + part.size() > maxRestoredBytes)
            return failure(ErrorCode::TooLarge,
                           QStringLiteral("The parts exceed %1 bytes together.").arg(maxRestoredBytes));
        m_bytes += part;
        m_patience.start();
        return {};
    }
    QByteArray take() { return std::exchange(m_bytes, {}); }

private:
    QByteArray m_name;
    QByteArray m_bytes;
    QTimer m_patience;
};

struct RestoreRoutePorts {
    RestorePorts engine;
    std::shared_ptr<Upload> upload;
};

struct RestoredKey {
    Key key;
    SiblingSet saved;
    Result<RestoreOutcome> result = RestoreOutcome::Unchanged;
};

Result<std::vector<RestoredKey>> keysToRestore(const QByteArray& body)
{
    const auto refused = [](const QString& why) {
        return failure(ErrorCode::Malformed, why + QStringLiteral(" Nothing was written."));
    };
    ByteReader from(body);
    const SetRecords records = readRecords(from);
    if (!from.finished() || records.size() > maxRestoredRecords)
        return refused(
            QStringLiteral("The body is not a list of at most %1 records.").arg(maxRestoredRecords));
    std::vector<RestoredKey> keys;
    for (const SetRecord& record : records) {
        Result<SiblingSet> saved = SiblingSet::decode(record.key, record.set);
        if (!saved || !saved->hasValue())
            return refused(QStringLiteral("Record %1 is damaged, or has no value.").arg(keys.size()));
        keys.push_back({record.key, std::move(*saved)});
    }
    return keys;
}

void sendOutcomes(const HttpReply& reply, const std::vector<RestoredKey>& keys)
{
    JsonWriter json;
    json.beginObject();
    json.name(field::results);
    json.beginArray();
    for (const RestoredKey& key : keys) {
        if (key.result) {
            json.beginObject();
            json.textField(field::outcome, textOf(*key.result));
        } else {
            beginError(json, errorWordOf(key.result.error().code), key.result.error().message);
        }
        json.endObject();
    }
    json.endArray();
    json.endObject();
    reply.send({.body = json.take()});
}

// A write that has failed may still take effect, so it is recorded too.
void auditReservedKey(const Key& key, const Principal& client, const CorrelationId& correlation,
                      const Result<RestoreOutcome>& result)
{
    const bool isOfUsers = key.bytes() == usersKeyBytes;
    if (!client.audit || (!isOfUsers && key.bytes() != alertsKeyBytes))
        return;
    const QJsonObject details = result
                                    ? QJsonObject{{field::outcome, textOf(*result)}}
                                    : QJsonObject{{field::error, textOf(errorWordOf(result.error().code))}};
    client.audit->recordChange(client,
                               {isOfUsers ? "users-restored" : "alerts-restored", correlation, details});
}

void restoreAll(RestorePorts ports, std::vector<RestoredKey> given, RestoreRules rules,
                const ApiRequest& request, const HttpReply& reply)
{
    const auto keys = std::make_shared<std::vector<RestoredKey>>(std::move(given));
    const auto largest = std::make_shared<qsizetype>(0);
    ports.foundValue = [largest](qsizetype bytes) { *largest = std::max(*largest, bytes); };
    const auto keep = [keys, client = request.principal,
                       correlation = request.correlation](size_t i, Result<RestoreOutcome> result) {
        if (isReservedKey((*keys)[i].key.bytes()))
            auditReservedKey((*keys)[i].key, *client, correlation, result);
        (*keys)[i].result = std::move(result);
    };
    const auto restoreOne = [ports, keys, rules, reply, keep](size_t i, std::function<void()> finished) {
        if (!reply.isAwaited())
            return finished(); // the client has gone: the rest does not begin
        restoreKey(ports, (*keys)[i].key, std::move((*keys)[i].saved), rules,
                   [keep, i, finished](Result<RestoreOutcome> result) {
                       keep(i, std::move(result));
                       finished();
                   });
    };
    const size_t first = std::min(keys->size(), keysRestoredAtOnce);
    runSideBySide(first, keysRestoredAtOnce, restoreOne, [=] {
        runSideBySide(
            keys->size() - first,
            *largest < smallRestoredBytes ? smallKeysRestoredAtOnce : keysRestoredAtOnce,
            [=](size_t i, std::function<void()> finished) { restoreOne(first + i, std::move(finished)); },
            [=] { sendOutcomes(reply, *keys); });
    });
}

void restore(const RestoreRoutePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Parameters& given = request.parameters;
    const auto mode = valueOf<RestoreMode>(QString::fromLatin1(given.bytes(parameter::mode)));
    if (!mode)
        return reply.fail(
            Error{ErrorCode::Malformed,
                  QStringLiteral("The parameter \"mode\" has to be merge, undelete or replace.")});
    QByteArray body = request.http.body;
    if (given.has(parameter::upload)) {
        const Result<void> added = ports.upload->add(given.bytes(parameter::upload),
                                                     given.number(parameter::offset).value_or(0), body);
        if (!added)
            return reply.fail(added.error());
        if (given.flag(parameter::more).value_or(false))
            return sendOutcomes(reply, {});
        body = ports.upload->take();
    }
    Result<std::vector<RestoredKey>> keys = keysToRestore(body);
    if (!keys)
        return reply.fail(keys.error());
    restoreAll(ports.engine, std::move(*keys), {*mode, given.flag(parameter::foreign).value_or(false)},
               request, reply);
}

} // namespace

Routes restoreRoutes(KeyService& keys, const NodeHealth& node)
{
    return {{HttpMethod::Post,
             route::restore.data(),
             Permission::Administer,
             handledBy(restore, RestoreRoutePorts{{keys, node}, std::make_shared<Upload>()}),
             {bytesParameter(parameter::mode), flagParameter(parameter::foreign),
              bytesParameter(parameter::upload), numberParameter(parameter::offset, 0, int(maxRestoredBytes)),
              flagParameter(parameter::more)}}};
}

} // namespace ringmaster
