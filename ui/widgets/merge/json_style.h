// SPDX-License-Identifier: GPL-3.0-or-later
// Gives merged JSON the blanks and line ends of the versions that it was made of. Pure.
#pragma once

#include "nodecore/client/merge/merge_part.h"

namespace ringmaster {

// Keeps any layout if merging by lines gives the same tokens. Otherwise follows the last version: compact,
// spaced, or indented by its step. REQUIRES: `compact` and the versions are valid JSON.
QByteArray inStyleOf(const QByteArray& compact, const PartContent& ancestor, const QByteArrayList& versions);

} // namespace ringmaster
