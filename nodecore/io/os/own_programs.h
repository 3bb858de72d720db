// SPDX-License-Identifier: GPL-3.0-or-later
// Where this program and its siblings are. In a bundle the process is the bundle's loader, so Qt's
// applicationDirPath() names a folder without programs. These functions need a QCoreApplication.
#pragma once

#include <QString>

namespace ringmaster {

// The folder with ringmaster, ringnode and ringctl, as far as they are installed together.
QString ownProgramFolder();
// The file that starts this program once more.
QString ownProgramPath();

} // namespace ringmaster
