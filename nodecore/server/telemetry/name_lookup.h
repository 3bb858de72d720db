// SPDX-License-Identifier: GPL-3.0-or-later
// Resolves a host name in the background. Unlike QHostInfo, a lookup can be abandoned: Qt waits for its
// lookups when the program ends, which takes many seconds if the name server does not answer.
#pragma once

#include "nodecore/base/result.h"

#include <QHostAddress>
#include <QList>

#include <future>

namespace ringmaster {

// The destructor does not wait.
using NameLookup = std::future<Result<QList<QHostAddress>>>;

// host: a name or a numeric address. The result has at least one address, or is Unavailable.
NameLookup lookUpName(const QString& host);

} // namespace ringmaster
