// SPDX-License-Identifier: GPL-3.0-or-later
// The options of ringnode for its commit log in Kafka.
#pragma once

#include "app/ringnode/options/node_options.h"

namespace ringmaster::cli {

// Reports invalid values to `from`. Call this after the data folder and the change log's size have been read.
void readKafkaOptions(ValueReader& from, const QMap<QString, QString>& environment, const ReadFile& readFile,
                      NodeOptions& to);

} // namespace ringmaster::cli
