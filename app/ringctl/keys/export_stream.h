// SPDX-License-Identifier: GPL-3.0-or-later
// Where ringctl exports to. A pipe, a device or an open descriptor ("/dev/stdout", "/dev/fd/3") is written
// directly.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/bulk/jobs/export_target.h"

#include <memory>

namespace ringmaster::ctl {

// True for "-", and for other names of the standard output.
bool namesStandardOutput(const QString& path);
std::unique_ptr<ExportTarget> exportTargetAt(const QString& path);

QCommandLineOption overwriteOption();
// Fails with Conflict if the path names a file that has content, and --overwrite is not set.
[[nodiscard]] Result<void> mayWriteTo(const QString& path, const Invocation& in);

} // namespace ringmaster::ctl
