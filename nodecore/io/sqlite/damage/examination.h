// SPDX-License-Identifier: GPL-3.0-or-later
// Compares a loaded store with its two witnesses: the commit mark, and the digest of its side entries. This
// finds what SQLite cannot: missing commits, pages of different ages, and flipped bits in data without a
// checksum. It reads the names of all hints and votes, but no object.
#pragma once

#include "nodecore/io/sqlite/damage/side_digest.h"
#include "nodecore/io/sqlite/folder/commit_mark.h"
#include "nodecore/io/sqlite/folder/open_mark.h"
#include "nodecore/io/sqlite/tables/loader.h"

namespace ringmaster {

struct Examination {
    CommitMark::Content state; // describes the store as it is
    SideDigest digest;         // of the entries as they are
    QByteArray storedDigest;   // may be empty, damaged or outdated

    // The store is an earlier state of itself, or was one when it was last opened.
    bool hasLostWrites = false;
    // How the parts of the store contradict each other, for people; empty if they agree.
    QString contradiction;
    // Both as far as is known.
    bool isNodeStateSound = true;
    bool hasAllHintsAndVotes = true;
    // The totals that the objects must have. Nothing unless the witnesses prove that the journal and the
    // node's state are the latest ones.
    std::optional<SlotSummary> provenTotals;
};

// lastEnd: the state of the open mark before this opening. Returns Damaged if the node's state cannot be
// read.
[[nodiscard]] Result<Examination> examine(Connection& connection, const LoadedStore& loaded,
                                          const std::optional<CommitMark::Content>& mark,
                                          OpenMark::State lastEnd);

} // namespace ringmaster
