// SPDX-License-Identifier: GPL-3.0-or-later
// The fields "strict_prefixes" and "indexed_prefixes", as answers and the manifests of backups have them.
#pragma once

#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/protocol/json_reader.h"

#include <QJsonArray>

namespace ringmaster {

// Return the value of a field.
QJsonArray prefixesJson(const QByteArrayList& prefixes);
QJsonArray strictPrefixesJson(const StrictPrefixes& prefixes);
// Return no prefixes if the object lacks the field. An invalid field makes the reader fail.
StrictPrefixes strictPrefixesIn(JsonReader& object);
QByteArrayList indexedPrefixesIn(JsonReader& object);

} // namespace ringmaster
