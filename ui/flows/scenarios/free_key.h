// SPDX-License-Identifier: GPL-3.0-or-later
// Finds a short name for a key that the window may write on a user's cluster. GUI thread.
#pragma once

#include "nodecore/base/key.h"

#include <functional>
#include <optional>

class QObject;

namespace ringmaster {

class Session;

// Tries `wanted`, then `wanted` with a digit, then "demo-" before it. A name is free if all its replicas
// answer that they hold nothing, not even a tombstone, and if it is an ordinary key that the user may write.
// Calls done once, now or later, unless context is destroyed first; with nothing if no name is free.
//
// Another client can take the name a moment later. So write without a context, and delete only with the
// context of that write.
void findFreeKey(Session& session, const QByteArray& wanted, QObject* context,
                 const std::function<void(const std::optional<Key>&)>& done);

} // namespace ringmaster
