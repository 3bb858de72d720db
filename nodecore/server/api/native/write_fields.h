// SPDX-License-Identifier: GPL-3.0-or-later
// Reads what the requests that write one key have in common.
#pragma once

#include "nodecore/server/api/native/key_calls.h"

namespace ringmaster {

// Returns Malformed if a header field is repeated.
[[nodiscard]] Result<WriteTerms> termsIn(const ApiRequest& request);
[[nodiscard]] Result<qint64> incrementIn(const ApiRequest& request);

} // namespace ringmaster
