// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the user's choices of colours and motion from one start to the next.
#pragma once

#include "ui/theme/theme.h"

namespace ringmaster {

// The inverse of themeModeNamed().
QString nameOf(ThemeMode mode);

// Gives the theme the choices in the INI file, and saves each later change there. given: overrides the saved
// mode, and is not saved itself.
void rememberTheme(Theme& theme, const QString& file, std::optional<ThemeMode> given);

} // namespace ringmaster
