// SPDX-License-Identifier: GPL-3.0-or-later
// The portable archive: the bundle of a server (admin/bundle/node_files.h), and beside it the window with all
// that it needs of a desktop, except the display server.
#pragma once

#include "nodecore/admin/bundle/bundle_content.h"

namespace ringmaster::pack {

// node: what findNodeContent() has found. window: the path of the program ringmaster. The files below
// `extraFolder` are added as they are; the window expects share/fonts.conf among them.
[[nodiscard]] Result<QList<BundleFile>> portableFiles(const BundleContent& node, const QString& window,
                                                      const QString& extraFolder);

} // namespace ringmaster::pack
