// SPDX-License-Identifier: GPL-3.0-or-later
// What ringctl import finds in a file before it writes: for --dry-run, and for the report of an import.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/bulk/files/file_scan.h"

#include <QJsonObject>

namespace ringmaster::ctl {

void scanToEnd(FileScan& scan, const QString& path);
QString refusalText(const FileFindings& findings); // empty if there is no refusal
QStringList warningsOn(const FileFindings& findings);
void printWarnings(const QStringList& warnings);
void addFindings(QJsonObject& to, const FileFindings& findings, const RepeatedKeys& repeats);

ExitCode previewImport(const Invocation& in, const ReadOptions& options);

} // namespace ringmaster::ctl
