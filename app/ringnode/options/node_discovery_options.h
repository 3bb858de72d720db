// SPDX-License-Identifier: GPL-3.0-or-later
// ringnode's options for service discovery: --discover and the options that go with it.
#pragma once

#include "app/cli/node_options.h"
#include "app/cli/value_reader.h"

namespace ringmaster::cli {

const QList<OptionSpec>& discoverySpecs();

// REQUIRES: --join, --standby and --replace have been read into `to`.
void readDiscovery(ValueReader& from, const QMap<QString, QString>& environment, const ReadFile& readFile,
                   NodeHostOptions& to);

} // namespace ringmaster::cli
