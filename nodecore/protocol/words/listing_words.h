// SPDX-License-Identifier: GPL-3.0-or-later
// Words of the API for a table of keys: parts of a listing, and the summary of a key in its placement.
#pragma once

#include "nodecore/protocol/words/inspection_words.h"

namespace ringmaster {

inline constexpr int maxPreviewBytes = 1024;

} // namespace ringmaster

namespace ringmaster::field {

inline constexpr QLatin1StringView preview("preview");
inline constexpr QLatin1StringView summary("summary");

} // namespace ringmaster::field

namespace ringmaster::parameter {

inline constexpr QLatin1StringView preview("preview");

} // namespace ringmaster::parameter
