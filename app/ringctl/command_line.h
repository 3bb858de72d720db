// SPDX-License-Identifier: GPL-3.0-or-later
// Parses ringctl's command line and runs the command.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

// arguments: without the program's name. Prints an error and returns Usage if they are invalid.
ExitCode runCommandLine(const QStringList& arguments);

// Returns the addresses in --url, or in RINGCTL_URL, or the default address of a local
// cluster. Fails with Malformed if one is not an address, or if http and https are mixed.
[[nodiscard]] Result<QList<QUrl>> nodesToAsk(const Invocation& in);

} // namespace ringmaster::ctl
