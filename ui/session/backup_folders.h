// SPDX-License-Identifier: GPL-3.0-or-later
// The backup folder of each cluster, in the user's settings. place: as ClusterSource::place() returns it.
#pragma once

#include <QString>

namespace ringmaster {

struct ClusterRecord;

// Without a remembered folder, returns one in the user's data that no cluster at another place gets.
QString backupFolderOf(const QString& place, const QString& cluster);
// A rebuilt cluster cannot add to the backups of the lost one. If `folder` has those, and the user has not
// chosen it, this returns a folder beside it; otherwise `folder`. Blocks on the disk.
QString folderForNextBackup(const QString& folder, const QString& place, const ClusterRecord& record);
// An empty folder returns to that default.
void setBackupFolder(const QString& place, const QString& folder);

// Returns the absolute path of a typed folder. "~" and relative paths begin at the home folder.
QString typedFolder(const QString& text);

} // namespace ringmaster
