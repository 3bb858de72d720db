// SPDX-License-Identifier: GPL-3.0-or-later
// The field "strict_prefixes", as answers and the manifests of backups have it.
#pragma once

#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/protocol/json_reader.h"

#include <QJsonArray>

namespace ringmaster {

// Returns the value of the field.
QJsonArray strictPrefixesJson(const StrictPrefixes& prefixes);
// Returns no prefixes if the object lacks the field. An invalid field makes the reader fail.
StrictPrefixes strictPrefixesIn(JsonReader& object);

} // namespace ringmaster
