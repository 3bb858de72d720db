// SPDX-License-Identifier: GPL-3.0-or-later
// Explains to the user why a node does not run.
#pragma once

#include "nodecore/admin/launch/local/node_process.h"

namespace ringmaster {

// Names the port that is in use and says what to do about it. Empty if both ports of the node are free.
QString portProblem(const NodeProcessSpec& spec);

// Why a node ended before it served: a port in use, or the last error in its log.
QString whyNotStarted(const NodeProcessSpec& spec, const QString& logFile);

// Why a node ended after it had served, although nobody had asked it to.
QString whyEnded(const NodeProcessSpec& spec, const QString& logFile);

// What keeps a node that has ended from running again, judged by its ports and the end of its log.
NodeObstacle obstacleOf(const NodeProcessSpec& spec, const QString& logFile);

// A sentence with the last lines of the log, to append to another sentence.
QString logEnding(const QString& logFile);

} // namespace ringmaster
