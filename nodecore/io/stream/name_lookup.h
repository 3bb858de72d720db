// SPDX-License-Identifier: GPL-3.0-or-later
// Resolves host names with the system's resolver. Thread-safe.
//
// QHostInfo has two traps that these functions avoid. It answers from a cache for a minute, whatever the
// records' TTL is. And Qt waits for its lookups when the program ends, which takes many seconds if the name
// server does not answer.
#pragma once

#include "nodecore/base/result.h"

#include <QHostAddress>
#include <QList>
#include <QObject>

#include <functional>
#include <future>

namespace ringmaster {

// At least one address, in the resolver's order; or Unavailable, with the resolver's reason.
using HostAddresses = Result<QList<QHostAddress>>;

// In all three functions, host is a name or a numeric address.

// Blocks.
[[nodiscard]] HostAddresses resolveName(const QString& host);

// Calls done once, from the event loop, unless context is destroyed first. REQUIRES: context lives on the
// calling thread.
void lookUpName(const QString& host, QObject* context, std::function<void(const HostAddresses&)> done);

// For a thread that polls. The destructor does not wait.
using NameLookup = std::future<HostAddresses>;
NameLookup startNameLookup(const QString& host);

} // namespace ringmaster
