// SPDX-License-Identifier: GPL-3.0-or-later
// What the writer of a version had seen, kept in the version's metadata: the edges of a key's causality
// graph. For showing only; what a write replaces is decided by its context.
#pragma once

#include "nodecore/engine/version/edit.h"

namespace ringmaster {

// The context of the edit, and the siblings that it replaces.
VersionVector seenBy(const Edit& edit);

// The metadata block with this vector in it. Vectors of more than 64 actors are cut to the latest 64.
QByteArray withSeen(QByteArrayView metadata, const VersionVector& seen);

// std::nullopt: the version does not say, because the node that minted it kept no history.
std::optional<VersionVector> seenByWriterOf(const Sibling& sibling);

} // namespace ringmaster
