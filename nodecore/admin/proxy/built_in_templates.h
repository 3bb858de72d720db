// SPDX-License-Identifier: GPL-3.0-or-later
// The templates of packaging/haproxy and packaging/nginx, compiled into the program.
#pragma once

#include "nodecore/admin/proxy/config_template.h"

namespace ringmaster::proxy {

// format: "haproxy" or "nginx". Fails with Malformed for any other.
[[nodiscard]] Result<ConfigTemplate> builtInTemplate(const QString& format);

} // namespace ringmaster::proxy
