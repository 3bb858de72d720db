// SPDX-License-Identifier: GPL-3.0-or-later
// Which program this is. packaging/cmake/name_build.cmake writes the definitions.
#pragma once

#include <QString>

namespace ringmaster {

// "0.2.0"
QString releaseVersion();

// The abbreviated commit, with "-modified" if a tracked file differed from it. "unknown" for sources without
// git.
QString buildName();

} // namespace ringmaster
