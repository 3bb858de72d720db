// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the file with which a load balancer in front of the nodes speaks HTTPS.
#pragma once

#include "nodecore/base/result.h"

namespace ringmaster {

// Returns Malformed, with the path, unless the PEM file holds a certificate and its key, and none of the
// authorities in authorityPath has issued that certificate. authorityPath is empty for an open cluster.
[[nodiscard]] Result<void> checkProxyCertificate(const QString& path, const QString& authorityPath);

} // namespace ringmaster
