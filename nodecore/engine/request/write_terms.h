// SPDX-License-Identifier: GPL-3.0-or-later
// What a write does to its key: as an edit, and as bytes that tell a retry from another write under the same
// idempotency id.
#pragma once

#include "nodecore/engine/request/client_request.h"

#include <QByteArray>

namespace ringmaster {

// Encodes everything that decides what the write does to its key, except the value: TTL, content type,
// context and condition. A retry may add the condition that the key is unchanged, which guards against a
// coordinator that has forgotten the first attempt.
//
// Strict keys store a hash of these bytes, so they must not change.
QByteArray encodedTermsOf(const PutRequest& write);

// now: stands in if the write does not say when it began.
Edit editOf(const PutRequest& write, MonoTime now);

} // namespace ringmaster
