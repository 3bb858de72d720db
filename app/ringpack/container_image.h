// SPDX-License-Identifier: GPL-3.0-or-later
// A container image of ringnode and ringctl, as a tar in the OCI image layout (OCI Image Format 1.1). It has
// one layer and no shell: the programs are in /opt/ringmaster/bin, and the image's variables lead them to the
// bundle's libraries.
#pragma once

#include "nodecore/admin/bundle/bundle_content.h"

namespace ringmaster::pack {

// node: what findNodeContent() has found. The image is called localhost/ringmaster:VERSION, a name that no
// engine looks for in a public registry.
[[nodiscard]] Result<void> writeContainerImage(const QString& path, const BundleContent& node);

} // namespace ringmaster::pack
