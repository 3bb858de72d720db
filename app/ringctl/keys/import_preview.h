// SPDX-License-Identifier: GPL-3.0-or-later
// What ringctl import finds in a file before it writes: for --dry-run, and for the report of an import.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/bulk/files/file_scan.h"
#include "nodecore/admin/bulk/jobs/import_job.h"

#include <QJsonObject>

namespace ringmaster::ctl {

QString refusalText(const FileFindings& findings); // empty if there is no refusal
QStringList warningsOn(const FileFindings& findings);
void addFindings(QJsonObject& to, const FileFindings& findings, const RepeatedKeys& repeats);

ExitCode previewImport(const Invocation& in, const FileImport& file, BulkOptions options);

} // namespace ringmaster::ctl
