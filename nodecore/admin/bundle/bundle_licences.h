// SPDX-License-Identifier: GPL-3.0-or-later
// The folder licences/ of a bundle. Its libraries.txt names each bundled file of the system with its package,
// version and source package, and PACKAGE.txt is that package's copyright file. These facts come from dpkg;
// on another system libraries.txt has only the files' names, which end with their versions.
#pragma once

#include "nodecore/admin/servers/bundle/bundle_archive.h"

namespace ringmaster {

QList<BundleFile> licencesOfBundle(const QList<BundleFile>& content, const std::stop_token& stop);

} // namespace ringmaster
