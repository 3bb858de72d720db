// SPDX-License-Identifier: GPL-3.0-or-later
// An heir is a decided version that has kept the expiry of the value before it, as INCR does. Pure.
//
// A renewal of that value may be on its way through another node, and would end with its version. So an heir
// names the versions whose expiry it has kept, and takes over their renewals in a merge.
#pragma once

#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster {

// Marks the version with this number as the heir of the value that `replaced` shows. Changes nothing unless
// there is exactly one.
QByteArray asHeirOf(const QByteArray& metadata, SiblingSet replaced, quint64 number);
// Returns the greatest renewal that the version inherits from one of the others, or else its own.
Renewal inheritedRenewal(const Sibling& version, const std::vector<Sibling>& others);

} // namespace ringmaster
