// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace ringmaster::cli {

// Makes the process independent of the user's locale: text is UTF-8, and the C library, Lua and QLocale()
// treat numbers, letters, order, dates and messages as the locale "C" does. Other programs that the process
// starts keep the user's locale if it is UTF-8.
//
// Call this before a QCoreApplication is made.
void useUtf8Locale();

} // namespace ringmaster::cli
