// SPDX-License-Identifier: GPL-3.0-or-later
// Converts batches to the API's JSON (resources/manual/clients/http-api.md), and its answers to values. Pure
// functions.
#pragma once

#include "nodecore/client/client_json.h"

namespace ringmaster {

// Returns the body of POST /api/v1/batch.
QByteArray batchBody(const QList<ClientBatchEntry>& entries);

// Returns the results in the order of the entries. Fails if the answer does not fit the entries.
Parsed<QList<ClientResult<ClientValue>>> batchResultsFrom(const QJsonObject& object,
                                                          const QList<ClientBatchEntry>& entries);

} // namespace ringmaster
