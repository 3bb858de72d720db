// SPDX-License-Identifier: GPL-3.0-or-later
// Guards against a --url that mixes the addresses of two clusters.
#pragma once

#include "app/ringctl/parts/exit_code.h"

#include <QUrl>

namespace ringmaster::ctl {

// Returns the addresses to use, first those that answer. Fails with Conflict if two addresses belong to
// different clusters. An address that does not answer and that cannot be a member's may also belong to
// another cluster: the function then fails if `writes` is true, and prints a warning otherwise. If `writes`
// is true, an address that is only likely a member's is left out.
[[nodiscard]] Result<QList<QUrl>> checkSingleCluster(const QList<QUrl>& nodes, bool writes);

} // namespace ringmaster::ctl
