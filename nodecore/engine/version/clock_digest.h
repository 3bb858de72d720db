// SPDX-License-Identifier: GPL-3.0-or-later
// Lets a coordinator ask in eight bytes whether a replica knows writes of a key that the coordinator lacks.
#pragma once

#include "nodecore/engine/version/version_vector.h"

#include <QByteArrayView>

#include <optional>

namespace ringmaster {

// Returns a digest of the set's version vector without the coordinator's own counter: a coordinator has all
// its own writes, and on a busy key some are always under way. No bytes are an empty set. Reads no value.
// Returns nothing for a damaged head, and for the format without checksums.
std::optional<quint64> clockDigestOf(QByteArrayView encodedSet, ActorId coordinator);

} // namespace ringmaster
