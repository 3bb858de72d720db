// SPDX-License-Identifier: GPL-3.0-or-later
// Says in a sentence or two what has happened to a request. Pure.
#pragma once

#include "nodecore/client/timeline/timeline.h"

namespace ringmaster {

// For example "n5 and n2 have stored cart:4711, so the write is acknowledged. n4 keeps a hint for n3."
QString requestSentence(const Timeline& timeline);

// "read", "write" or "delete".
QString requestNoun(const ClientTrace& request);

} // namespace ringmaster
