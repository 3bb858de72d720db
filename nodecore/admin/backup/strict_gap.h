// SPDX-License-Identifier: GPL-3.0-or-later
// The keys that are strict in a backup but not in the cluster, and what a restore does about them. Pure.
//
// A restore declares the missing prefixes before it writes. If it cannot, it refuses their keys, because a
// prefix cannot be added once it has ordinary keys. The backup's own cluster lacks a prefix only if an
// operator has removed it, so there the keys become ordinary instead.
#pragma once

#include "nodecore/admin/backup/key_sample.h"
#include "nodecore/base/result.h"
#include "nodecore/engine/storage/restore/restore_plan.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <QStringList>

#include <optional>
#include <vector>

namespace ringmaster {

enum class RestoredKind : quint8 { Strict, Ordinary, Refused };

struct StrictGap {
    struct Prefix {
        QByteArray bytes;
        std::optional<Error> obstacle = {}; // why it cannot be added; Conflict unless that may pass
    };

    StrictPrefixes present = {};      // in the cluster, before the restore
    std::vector<Prefix> missing = {}; // in the cluster
    // A backup of an earlier version has no prefixes. These of its keys were written as strict keys.
    KeySample unlisted = {};
    bool isForeign = false; // the backup is of another cluster
    bool isWaived = false;  // the user wants no prefix added

    RestoredKind kindOf(const Prefix& prefix, RestoreMode mode) const;
    RestoredKind kindOfKey(const QByteArray& key, RestoreMode mode) const;
    // Returns the missing prefixes whose keys get this kind.
    QByteArrayList prefixesOf(RestoredKind kind, RestoreMode mode) const;

    // A sentence that names the prefixes that become strict; empty if there are none.
    QString additionText(RestoreMode mode) const;
    // Sentences that name what does not become strict, and the remedy.
    QStringList warnings(RestoreMode mode) const;
};

// The subject of a sentence: "All keys", or "The keys that begin with" and the prefixes.
QString keysUnderText(const QByteArrayList& prefixes);

} // namespace ringmaster
