// SPDX-License-Identifier: GPL-3.0-or-later
// The options of ringctl import that say how to read the file.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/bulk/files/read_options.h"

namespace ringmaster::ctl {

QList<QCommandLineOption> readingOptions();
[[nodiscard]] Result<ReadOptions> readOptionsOf(const Invocation& in);

} // namespace ringmaster::ctl
