// SPDX-License-Identifier: GPL-3.0-or-later
// The address of a node as a person types it.
#pragma once

#include "nodecore/base/result.h"

#include <QUrl>

namespace ringmaster {

// Accepts http://127.0.0.1:8101, https://db1:8101, and 127.0.0.1:8101 for http. The error shows an example.
[[nodiscard]] Result<QUrl> nodeUrlFrom(const QString& text);

} // namespace ringmaster
