// SPDX-License-Identifier: GPL-3.0-or-later
// An update keeps the expiry of its value. A coordinator that holds nothing of the key, and cannot ask those
// who might, does not know that expiry. It marks the state that it creates, and that state takes over the
// expiry of the value beside which it ends up. Pure.
#pragma once

#include "nodecore/engine/version/sibling_set.h"

#include <vector>

namespace ringmaster::crdt {

QByteArray withUnknownExpiry(QByteArrayView metadata);
bool hasUnknownExpiry(QByteArrayView metadata);

// Returns the metadata that a marked state has among these versions: with the expiry and the origin of the
// unmarked state of its type that lives longest. A state keeps a TTL of its own, and one that was written
// after that expiry is a new value.
QByteArray inheritedMetadata(WallTime written, const QByteArray& metadata, const std::vector<Sibling>& all);

// Applies inheritedMetadata() to all versions of a key. Judge expiries only by the result. The checksums of
// marked versions no longer match.
std::vector<Sibling> withInheritedExpiries(std::vector<Sibling> all);

} // namespace ringmaster::crdt
