// SPDX-License-Identifier: GPL-3.0-or-later
// Which sides of a split have written the selected key.
#pragma once

#include "ui/session/session.h"

namespace ringmaster {

// Returns the indices of the sides that have a version which another side lacks, and which outlasts a heal.
QList<int> sidesWithNews(const Session& session);

} // namespace ringmaster
