// SPDX-License-Identifier: GPL-3.0-or-later
// Members that this process reaches at another address than the one that they announce, as a node in a
// container is reached at a published port. MemberSnapshot::url() looks here, so code that asks members needs
// to know nothing of this. Thread-safe.
#pragma once

#include "nodecore/client/cluster_snapshot.h"

#include <QObject>

#include <functional>

namespace ringmaster::published {

// Notes `given` as a member's address if that member always answers there, unlike behind a load balancer, and
// does not answer at the address that it announces. Calls done unless the context is destroyed first.
void learn(const QUrl& given, QObject* context, std::function<void()> done);

// Returns the noted address, or else the announced one, as host:port.
QString addressOf(const MemberSnapshot& member);

} // namespace ringmaster::published
