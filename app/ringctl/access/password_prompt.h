// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for a password on the terminal, without showing it.
#pragma once

#include "nodecore/base/result.h"

namespace ringmaster::ctl {

enum class Echo { Off, On };

// Uses the controlling terminal, so the standard streams stay free for data. The terminal shows typed text
// again afterwards, also after Ctrl-C. Fails with Malformed if there is no terminal or its input ends.
// otherwise: a sentence for that error, which says how else to give the password.
[[nodiscard]] Result<QString> askPassword(const QString& prompt, const QString& otherwise,
                                          Echo echo = Echo::Off);

} // namespace ringmaster::ctl
