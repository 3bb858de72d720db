// SPDX-License-Identifier: GPL-3.0-or-later
// Checks client requests against the limits of the peer protocol (wire/message.h) before any work is done.
// Peers would close their links on a message that they cannot decode, so every accepted request must be
// encodable.
#pragma once

#include "nodecore/engine/request/client_request.h"

namespace ringmaster {

// Return nothing if the request fits, otherwise TooLarge or Malformed with the limit.
std::optional<Error> beyondBounds(const PutRequest& request, qsizetype maxValueBytes);
std::optional<Error> prefixBeyondBounds(QByteArrayView prefix);

} // namespace ringmaster
