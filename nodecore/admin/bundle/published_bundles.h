// SPDX-License-Identifier: GPL-3.0-or-later
// Bundles that were made in advance, for servers of another architecture than this machine.
#pragma once

#include "nodecore/admin/bundle/bundle.h"

namespace ringmaster {

// The name under which a bundle is published: "ringmaster-node-0.3.0-linux-aarch64.tar.gz".
QString publishedBundleName(const QString& version, const QString& architecture);
// Finds the published bundle of the same build as `own` for another architecture: in and beside this
// program's own bundle, in build/packages of its source, or in ringmaster/bundles of the data folders. The
// error says which file belongs where, and is Absent only if there is no file of that name.
[[nodiscard]] Result<Bundle> findSisterBundle(const Bundle& own, const QString& architecture);

} // namespace ringmaster
