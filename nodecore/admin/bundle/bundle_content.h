// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the files of a bundle on this machine.
//
//   bundle.txt               version and architecture
//   bin/NAME                 a script that starts the program through the loader
//   libexec/NAME/NAME        the loader; a process has the name of the file that was started
//   libexec/NAME/program     ringnode or ringctl
//   libexec/NAME/qt.conf     lets Qt look for plugins only in plugins/
//   lib/, plugins/, locale/  the libraries, Qt's plugins for SQLite and TLS, and the locale C.UTF-8
//   licences/                see bundle_licences.h
#pragma once

#include "nodecore/admin/servers/bundle/bundle_archive.h"

namespace ringmaster {

// All files except the licences, in a fixed order. Runs the programs and their loader. programFolder: as for
// makeBundle().
[[nodiscard]] Result<QList<BundleFile>> findBundleContent(const QString& programFolder,
                                                          const std::stop_token& stop);

} // namespace ringmaster
