// SPDX-License-Identifier: GPL-3.0-or-later
// Decides what a restore writes to one key, one write at a time. Pure. admin/README.md explains the rules.
#pragma once

#include "nodecore/engine/version/edit.h"
#include "nodecore/engine/version/expiry.h"

#include <map>
#include <variant>

namespace ringmaster {

enum class RestoreMode : quint8 {
    Merge,    // adds the versions that the key has never seen; replaces nothing
    Undelete, // the same, and a key without a value gets all its versions back
    Replace,  // the key gets exactly the siblings of the backup
};

struct RestoreRules {
    RestoreMode mode = RestoreMode::Merge;
    // The backup was made of another cluster. So a version that is unknown here was not deleted here.
    bool isForeign = false;
};

enum class RestoreOutcome : quint8 {
    Written,   // never a result of planRestore()
    Unchanged, // the key has all siblings of the backup
    Newer,     // later writes have replaced some of them
    Deleted,   // the key has no value and gets none: it was deleted since the backup, or may have been
};

struct AskedCopy {
    WallTime from;       // when its TTL began
    QByteArray metadata; // of the Edit
};
// The values that the running restore has written to the key. Another node's clock has stamped these values,
// so their own times may mislead.
using RestoredCopies = std::map<Dot, AskedCopy>;

// Returns the next write, or the outcome if the key needs none. Apply the write, read the key, and ask again:
// after at most one write for each sibling of the backup the result is an outcome, unless others write too.
//
// saved: the key in the backup. live: the key in the cluster, merged from all its replicas. The write has
// only content, context, precondition, TTL and content type; its context covers no dot of `saved` that `live`
// does not cover. Both sets should hide what has expired: a hidden value is not restored, and the others keep
// the rest of their TTL. A live value counts as a saved one only if both have the same bytes and content
// type, and expire within a second of each other.
std::variant<Edit, RestoreOutcome> planRestore(const SiblingSet& saved, const SiblingSet& live,
                                               RestoreRules rules, const RestoredCopies& copies = {});

// Returns why a write of planRestore() must not be made: it adds a counter, a set or a map to another one.
// Nothing tells which increments and members the two have in common.
std::optional<Error> refusalOfRestore(const Edit& edit, const SiblingSet& saved, const SiblingSet& live);

// True if the set shows at most one value.
bool fitsStrictKey(const SiblingSet& saved);
// planRestore() for a strict key, which takes no sibling: only Replace changes a value that it has.
// REQUIRES: fitsStrictKey(saved)
std::variant<Edit, RestoreOutcome> planStrictRestore(const SiblingSet& saved, const SiblingSet& live,
                                                     RestoreRules rules);

} // namespace ringmaster
