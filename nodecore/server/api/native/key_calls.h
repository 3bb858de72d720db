// SPDX-License-Identifier: GPL-3.0-or-later
// What the routes for a single key and for many keys have in common: their parameters, the terms of a write,
// and their answers.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/engine/version/read_view.h"
#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/access/client_keys.h"
#include "nodecore/server/http/routing/api_request.h"

namespace ringmaster {

struct KeyPorts {
    ClientKeys keys;
    const TraceService& traces;
    const NodeNames& names;

    KeyPorts forClient(const Caller& client) const { return {keys.forClient(client), traces, names}; }
};

// The names of the parameters for R and PR, or for W and PW.
struct QuorumNames {
    QLatin1StringView quorum;
    QLatin1StringView primaryQuorum;
};
extern const QuorumNames ofReads;
extern const QuorumNames ofWrites;

std::vector<ParameterRule> quorumParameters(const QuorumNames& names, const KeyService& keys);
// Those, and the other parameters that every request for one key takes.
std::vector<ParameterRule> requestParameters(const QuorumNames& names, const KeyService& keys);
bool wantsNewest(const ApiRequest& request);
RequestOptions optionsOf(const ApiRequest& request, const QuorumNames& names);

// The terms of a write as its client words them. Nothing: not given.
struct WriteTerms {
    std::optional<QByteArrayView> context;   // X-Ring-Context
    std::optional<QByteArrayView> match;     // If-Match: *, or a context, which may be in quotes
    std::optional<QByteArrayView> noneMatch; // If-None-Match: *
    std::optional<QByteArrayView> idempotencyId;
    bool overwrites = false;
    bool isContextCondition = false; // X-Ring-Context counts as If-Match
    bool isDelete = false;
};
// Gives a write its terms. Returns Malformed if they are invalid or
// contradict each other.
[[nodiscard]] Result<void> applyTerms(const WriteTerms& terms, const ClusterSecrets& secrets, PutRequest& to);

// The parts of an answer that not every client wants.
struct AnswerParts {
    bool quorum = true;      // of a request that succeeded; a failure to meet it is always explained
    bool siblings = false;   // after a write
    bool present = true;     // the siblings that a refused write has found, and their context
    bool trace = false;      // as far as it is known; later events appear only in the node's own trace
    bool onlyNewest = false; // a read shows only the latest value, and its context covers the others too
};

ReadView viewOfRead(const SiblingSet& found, AnswerParts with);

// Each opens the object of an answer and returns its HTTP status. The caller may add fields, and closes the
// object. Without onlyNewest, the context covers only siblings that the answer shows or that the client has
// written.
int beginRead(JsonWriter& json, const GetResponse& response, const Key& key, AnswerParts with,
              const KeyPorts& ports);
// sent: the context of the write.
int beginWritten(JsonWriter& json, const PutResponse& response, const Key& key, const VersionVector& sent,
                 AnswerParts with, const KeyPorts& ports);
// written: the key of a failed write; null for reads and listings.
int beginFailure(JsonWriter& json, const RequestFailure& failure, const Key* written, AnswerParts with,
                 const KeyPorts& ports);

} // namespace ringmaster
