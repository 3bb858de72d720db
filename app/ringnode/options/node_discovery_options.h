// SPDX-License-Identifier: GPL-3.0-or-later
// ringnode's options for service discovery: --discover and the options that go with it.
#pragma once

#include "app/common/value_reader.h"
#include "app/ringnode/options/node_options.h"

namespace ringmaster::cli {

// REQUIRES: --join, --standby and --replace have been read into `to`.
void readDiscovery(ValueReader& from, const QMap<QString, QString>& environment, const ReadFile& readFile,
                   NodeHostOptions& to);

} // namespace ringmaster::cli
