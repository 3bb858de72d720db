// SPDX-License-Identifier: GPL-3.0-or-later
// resolve --rule: previews and applies one rule to many keys.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

ExitCode resolveByRule(const Invocation& in);

} // namespace ringmaster::ctl
