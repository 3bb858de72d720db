// SPDX-License-Identifier: GPL-3.0-or-later
// Reads ringnode's options about who may do what, and about the audit log.
#pragma once

#include "app/cli/node_options.h"
#include "app/cli/value_reader.h"

namespace ringmaster::cli {

// Call this after the data folder and the options of TLS are read.
void readAccessOptions(ValueReader& from, NodeOptions& to);

} // namespace ringmaster::cli
