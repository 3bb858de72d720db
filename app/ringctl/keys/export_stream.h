// SPDX-License-Identifier: GPL-3.0-or-later
// Where ringctl exports to. A pipe, a device or an open descriptor ("/dev/stdout", "/dev/fd/3") is written
// directly.
#pragma once

#include "nodecore/admin/bulk/jobs/export_target.h"

#include <memory>

namespace ringmaster::ctl {

// True for "-", and for other names of the standard output.
bool namesStandardOutput(const QString& path);
std::unique_ptr<ExportTarget> exportTargetAt(const QString& path);

} // namespace ringmaster::ctl
