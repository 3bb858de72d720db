// SPDX-License-Identifier: GPL-3.0-or-later
// The commands of ringctl that save an edit.
#pragma once

#include "nodecore/client/key_edit.h"

namespace ringmaster {

class ClusterSource;

// timeLeft: of the opened version. A value that is long or no plain text is read from a file named VALUE.
QString commandOf(const KeyEdit& edit, std::chrono::seconds timeLeft, ClusterSource& source);

} // namespace ringmaster
