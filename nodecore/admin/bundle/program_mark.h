// SPDX-License-Identifier: GPL-3.0-or-later
// Which build of Ringmaster a program's file is.
#pragma once

#include "nodecore/base/result.h"

#include <stop_token>

namespace ringmaster {

struct ProgramMark {
    QString version; // "0.3.0"
    QString commit;  // as buildName() returns it
};

// Reads the marks that base/build.cpp.in and app/CMakeLists.txt have put into the file. Releases up to 0.3.0
// may have none, and only such a program is run, with --version. name: "ringnode", for example.
[[nodiscard]] Result<ProgramMark> markOfProgram(const QString& name, const QString& path,
                                                const std::stop_token& stop);

} // namespace ringmaster
