// SPDX-License-Identifier: GPL-3.0-or-later
// Converts the API's JSON (resources/manual/clients/http-api.md) to the client's values. Pure functions.
//
// The input is untrusted. If a field has the wrong type or is too large, the whole answer is refused, with a
// sentence that names the field. Unknown fields are ignored, so this program understands newer nodes.
#pragma once

#include "nodecore/base/json_document.h"
#include "nodecore/client/node_client.h"
#include "nodecore/protocol/answers/versions.h"

#include <QJsonArray>

namespace ringmaster {

class JsonReader;

// The error describes what is wrong with the answer.
template <class T>
using Parsed = std::expected<T, QString>;

struct ClientHealth {
    bool serving = false;
    QString node;
    ApiWord<MemberState> state; // or refusedState
    QString trouble = {};       // the node's reason why it does not serve, or why its store accepts no writes
};

Parsed<QJsonObject> objectFrom(const QByteArray& body);
Parsed<ClientQuorum> quorumFrom(const QJsonObject& object);
// Returns the content type of a version; empty if it has none.
QByteArray contentTypeFrom(JsonReader& version);
// Returns true if the answer is about this key. Every answer about a key names it.
bool isAbout(const QJsonObject& object, const QByteArray& key);
Parsed<ClientValue> readFrom(const QJsonObject& object); // the answer to a GET
Parsed<ClientValue>
writtenFrom(const QJsonObject& object); // the answer to a PUT or DELETE, with siblings if it contains them
// The result of a read or write in a batch, which has no quorum.
Parsed<ClientValue> batchedValueFrom(const QJsonObject& object);
Parsed<ClientPlacement> placementFrom(const QJsonObject& object);
Parsed<ClientKeysPage> keysPageFrom(const QJsonObject& object);
// Returns the snapshot without tokens and statistics.
Parsed<ClusterSnapshot> membersFrom(const QJsonObject& object);
Parsed<ClientRing> ringFrom(const QJsonObject& object);
Parsed<ClusterVersions> versionsFrom(const QJsonObject& object);
Parsed<ClientStats> statsFrom(const QJsonObject& object);
Parsed<ClientTrace> traceFrom(const QJsonObject& object);
Parsed<QList<ClientTrace>> tracesFrom(const QJsonObject& object);
Parsed<ClientHints> hintsFrom(const QJsonObject& object);
Parsed<ClientConflictsPage> conflictsPageFrom(const QJsonObject& object);
Parsed<ClientKeyHistory> keyHistoryFrom(const QJsonObject& object);
Parsed<QList<qint64>> densityFrom(const QJsonObject& object);
// Returns the number of peers of the started repair.
Parsed<int> repairBegunFrom(const QJsonObject& object);
Parsed<ClientProgress> progressFrom(const QJsonObject& object);
// The event "transfers": only the node and its transfers.
Parsed<ClientProgress> transfersFrom(const QJsonObject& object);
ClientHealth healthFrom(int status, const QByteArray& body);

// Returns the error "bad_answer": the answer is not from a node, or this program does not understand it.
// node: its address, may be empty.
ClientError badAnswer(const QString& node, const QString& problem);

// Converts an answer with an error status. Nodes always explain errors in JSON; without it, `body` is empty.
ClientError errorFrom(int status, const QByteArray& body);
ClientError errorFrom(int status, const QJsonObject& object);

// Encodes a key as the last part of a path: every byte except A-Z a-z 0-9 - . _ ~ becomes %XX. Also encodes
// "." and "..", which proxies would otherwise treat as folders.
QByteArray pathSegment(const QByteArray& bytes);

// Converts an answer; one that parse refuses becomes the error "bad_answer".
template <class T>
ClientResult<T> parsedAnswer(const ClientResult<QJsonObject>& answer, Parsed<T> (*parse)(const QJsonObject&))
{
    return answer.and_then([parse](const QJsonObject& object) {
        return parse(object).transform_error([](const QString& problem) { return badAnswer({}, problem); });
    });
}

// Returns a callback that passes parsedAnswer() to `done`.
template <class T>
ClientCallback<QJsonObject> parsedBy(Parsed<T> (*parse)(const QJsonObject&), ClientCallback<T> done)
{
    return [parse, done = std::move(done)](const ClientResult<QJsonObject>& answer) {
        done(parsedAnswer(answer, parse));
    };
}

} // namespace ringmaster
