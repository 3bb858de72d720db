// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nodecore/server/api/backup/key_restore.h"

#include <functional>

namespace ringmaster {

// restoreKey() for a strict key: a read and a conditional write.
void restoreStrictKey(const RestorePorts& ports, const Key& key, SiblingSet saved, RestoreRules rules,
                      std::function<void(Result<RestoreOutcome>)> done);

} // namespace ringmaster
