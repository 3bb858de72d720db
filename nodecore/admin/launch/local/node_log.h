// SPDX-License-Identifier: GPL-3.0-or-later
// Rotates and reads the log file of a node.
#pragma once

#include "nodecore/admin/launch/local/node_exit_code.h"

#include <QString>
#include <QStringList>

#include <optional>

namespace ringmaster {

inline constexpr qint64 maxLogBytes = 4 * 1024 * 1024;

// Renames a log larger than maxLogBytes to <file>.old, and replaces the previous one. Call it only while the
// node is stopped.
void rotateLog(const QString& file);

// The last lines, each cut to maxLength characters. Control characters become spaces.
QStringList lastLogLines(const QString& file, int maxLines, qsizetype maxLength = 400);

// The node's last error, if the log ends with one; otherwise empty.
QString errorAtEnd(const QString& file);
QString errorAtEnd(QStringList lines);

// The exit code in the last line of the log. Nothing if the node runs, or if a signal has ended it.
std::optional<NodeExitCode> exitCodeAtEnd(const QString& file);
// True if the last line says that the node could not start because its store is damaged.
bool endsWithDamagedStore(const QString& file);

} // namespace ringmaster
