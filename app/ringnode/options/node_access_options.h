// SPDX-License-Identifier: GPL-3.0-or-later
// Reads ringnode's options about who may do what, and about the audit log.
#pragma once

#include "app/common/value_reader.h"
#include "app/ringnode/options/node_options.h"

namespace ringmaster::cli {

// Call this after the data folder and the options of TLS are read.
void readAccessOptions(ValueReader& from, NodeOptions& to);

} // namespace ringmaster::cli
