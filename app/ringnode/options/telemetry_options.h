// SPDX-License-Identifier: GPL-3.0-or-later
// The options of ringnode for Graphite and syslog.
#pragma once

#include "app/common/value_reader.h"
#include "nodecore/server/telemetry/destination.h"

#include <optional>

namespace ringmaster::cli {

struct TelemetryOptions {
    std::optional<Destination> graphite;
    QByteArray graphitePrefix; // empty: ringmaster.CLUSTER.NODE
    std::chrono::seconds graphiteInterval{10};
    std::optional<Destination> syslog;
};

// Reports invalid values to `from`. readFile: returns the content of a file, or why it cannot be read.
TelemetryOptions readTelemetry(ValueReader& from,
                               const std::function<Result<QString>(const QString&)>& readFile);

} // namespace ringmaster::cli
