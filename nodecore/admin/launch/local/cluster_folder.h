// SPDX-License-Identifier: GPL-3.0-or-later
// The folders of a local cluster and of its nodes.
#pragma once

#include <QString>

namespace ringmaster {

// Usually ~/.local/share/ringmaster/local. Empty if neither $HOME nor $XDG_DATA_HOME is set.
QString defaultClusterFolder();

// Usually ~/.local/share/ringmaster/servers, with a folder for each cluster on servers.
QString serversFolder();

// The data folder inside a node's folder.
QString dataFolderIn(const QString& nodeFolder);
// True if the data folder is not empty: the node has run before.
bool holdsData(const QString& nodeFolder);

} // namespace ringmaster
