// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the answers of the Rails dialect: {"response": ...}.
#pragma once

#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/server/http/answer.h"

#include <QJsonObject>

#include <vector>

namespace ringmaster::rails {

inline constexpr QLatin1StringView quorumAboveReplicas{
    "Quorum can not be satisfied, not enough replications"};

HttpAnswer answerWith(const QJsonValue& response, int status = 200);

// An unmet quorum has the original's text and, as there, the status 200.
HttpAnswer errorAnswer(const HttpRefusal& error);

// {NAME: {ACTOR: "COUNT", ..., "value": "V"}, ...}, one entry for each living sibling. NAME is the sibling's
// clock: "ACTOR=COUNT;" for each actor, run together. Names all actors of the set, and the key's replicas.
// An absent key has one entry with the value "".
//
// Conflict if a value is no UTF-8: JSON cannot show it.
[[nodiscard]] Result<QJsonObject> siblingsOf(const SiblingSet& set, const std::vector<ActorId>& replicas);

// {NAME: {"written_ms": T, "ttl_s": S, "content_type": "T"}, ...}, for the living siblings. A sibling without
// an expiry or a type lacks that field.
QJsonObject factsOf(const SiblingSet& set, const std::vector<ActorId>& replicas);

} // namespace ringmaster::rails
