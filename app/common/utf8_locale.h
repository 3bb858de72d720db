// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace ringmaster::cli {

// Switches to the locale C.UTF-8 unless the present one is UTF-8. Call this before a QCoreApplication is
// made: Qt would do the same, but with a warning on standard error.
void useUtf8Locale();

} // namespace ringmaster::cli
