// SPDX-License-Identifier: GPL-3.0-or-later
// Finds out what a restore would change, and writes nothing. It applies the nodes' own rule, planRestore(),
// to the keys as a backup would read them. Clients that write meanwhile can change the result.
#pragma once

#include "nodecore/admin/backup/key_sample.h"
#include "nodecore/admin/backup/restore_backup.h"

namespace ringmaster {

enum class RestoreEffect : quint8 {
    Added,       // the key has no value, and gets the saved siblings
    AddedBeside, // the key keeps its values, and gets saved siblings beside them
    Replaced,    // the key gets exactly the saved siblings
    Pruned,      // the backup does not have the key, so it is deleted
    Refused,     // too large, strict only in the backup, or strict here and saved with siblings
    LeftDeleted, // deleted or lost since the backup; stays absent
    LeftChanged, // overwritten since the backup; keeps its values
    LeftNew,     // the backup does not have the key; it stays
    LeftExpired, // the saved values have expired; the key stays as it is
    Unchanged,   // the key has the saved siblings
};

constexpr bool changesKey(RestoreEffect effect)
{
    return effect <= RestoreEffect::Pruned;
}

using RestoreEffects = std::map<RestoreEffect, KeySample>; // has only the effects that some key has

// One pass answers for all modes, so that a person can compare them.
struct RestorePreview {
    std::map<RestoreMode, RestoreEffects> byMode; // without pruning
    bool isForeign = false;                       // the backup is of another cluster
    QStringList missing; // members that cannot be read; a restore stops at their keys
    StrictGap strict = {};
    IndexGap indexes = {};
    QString noteOnRedisDatabases = {}; // see Manifest

    RestoreEffects effectsOf(const RestoreOptions& options) const;
};

// Does not use the mode of the options. now: decides which values have expired.
[[nodiscard]] Result<RestorePreview> previewRestore(ClusterPort& port, const SourceSurvey& target,
                                                    const VerifiedBackup& backup,
                                                    const RestoreOptions& options, WallTime now);

} // namespace ringmaster
