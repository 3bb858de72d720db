// SPDX-License-Identifier: GPL-3.0-or-later
// A checksum of the side entries whose damage would spread: the node's state, and which hints and votes
// exist. A flipped bit in the member table would reach all members, and a lost vote could undo a decision.
// Hints and votes have checksums for their content.
//
// Each batch that changes such an entry also stores the new digest. Releases without digests do not, but they
// change the stamp. So a stored digest counts only beside the stamp that it names.
#pragma once

#include "nodecore/io/sqlite/tables/change.h"

#include <optional>

namespace ringmaster {

// Each number is a wrapping sum over entries, so that a change costs the same in a table of any size.
struct SideDigest {
    quint64 stamp = 0;
    quint64 nodeState = 0;
    quint64 hintsAndVotes = 0;

    static bool covers(Area area, const QByteArray& name);
    // Does nothing unless the digest covers the entry.
    void replace(Area area, const QByteArray& name, const Value& before, const Value& after);

    QByteArray encoded() const;
    // Returns nothing if the bytes are damaged.
    static std::optional<SideDigest> decode(QByteArrayView bytes);
};

} // namespace ringmaster
