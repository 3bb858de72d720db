// SPDX-License-Identifier: GPL-3.0-or-later
// The options of "ringctl proxy", checked.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/proxy/config_installer.h"
#include "nodecore/admin/proxy/config_template.h"

namespace ringmaster::ctl {

struct ProxyOptions {
    proxy::ConfigTemplate configTemplate;
    proxy::TemplateValues values;      // without the cluster and its members
    proxy::InstallerOptions installer; // without a path, the configuration goes to the standard output
    bool watches = false;
};

QList<QCommandLineOption> proxyOptionSpecs();
// Reads the template. Fails with Malformed or TooLarge.
[[nodiscard]] Result<ProxyOptions> proxyOptionsOf(const Invocation& in);

} // namespace ringmaster::ctl
