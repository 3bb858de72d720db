// SPDX-License-Identifier: GPL-3.0-or-later
// Parses the text of the vector-clock field into a version vector.
//
// Accepts a row of a result, "NAME":{...} or "NAME" ===> {...}, only the object {...}, or the web API's form
// {"NAME":{...}}. Every name in the object is an actor with 16 hexadecimal digits, and its value a decimal
// counter as a string. "value", "value_base64" and "deleted" are ignored. A counter of 0 means that nothing
// by this actor was seen. Anything else is an error with its position, because a wrong clock could replace a
// value that nobody has seen. NAME and object must agree.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/engine/version/version_vector.h"

#include <QString>

namespace ringmaster {

inline constexpr qsizetype maxClockText = 4 * 1024 * 1024;
inline constexpr size_t maxClockEntries = 256;

// Blank text returns an empty vector. Returns Malformed or TooLarge, with a message for the field.
[[nodiscard]] Result<VersionVector> parseClock(const QString& text);

} // namespace ringmaster
