// SPDX-License-Identifier: GPL-3.0-or-later
// Moves a store out of the way without deleting it.
#pragma once

#include "nodecore/base/result.h"

#include <QString>

#include <vector>

namespace ringmaster {

// Moves the files of a closed store into a new folder beside them, and returns that folder. The next open()
// creates a new store. If this fails halfway, call it again to move the rest into the same folder. Returns
// Conflict if the store is open.
[[nodiscard]] Result<QString> setStoreAside(const QString& directory);
// Brings the store back if setStoreAside() was interrupted after it had moved the database. Otherwise does
// nothing. The owner then finds the store that it wanted to replace, and can begin again.
[[nodiscard]] Result<void> undoInterruptedSetAside(const QString& directory);

struct SetAsideStore {
    QString name; // "set-aside-1"
    QString path;
    qint64 bytes = 0;
};

// Returns the stores that are set aside in this data folder and have not been merged back, by number.
std::vector<SetAsideStore> unmergedStoresIn(const QString& directory);
// Records durably that the cluster has all data of the store in this folder. Deletes nothing.
[[nodiscard]] Result<void> markAsMerged(const QString& setAsideFolder);
// The same for a store whose readable records are in the store that has replaced it.
[[nodiscard]] Result<void> markAsRebuilt(const QString& setAsideFolder);

} // namespace ringmaster
