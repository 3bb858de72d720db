// SPDX-License-Identifier: GPL-3.0-or-later
// Runs one seed and keeps its recording, which `ringmaster --replay` plays.
#pragma once

#include "nodecore/lab/recording/recording.h"
#include "tests/sim/simulation.h"

namespace ringmaster::sim {

struct RecordedSeed {
    RunResult result;
    recording::Recording recording;
};

RecordedSeed recordSeed(quint64 seed);

// Writes the recording to a new file and says so on `out`. Returns false after printing the reason to
// standard error if the file cannot be written.
[[nodiscard]] bool save(const recording::Recording& recording, const QString& path, QTextStream& out);

} // namespace ringmaster::sim
