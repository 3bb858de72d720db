// SPDX-License-Identifier: GPL-3.0-or-later
// The size of the terminal.
#pragma once

#include <optional>

namespace ringmaster::cli {

struct TerminalSize {
    int rows = 0;
    int columns = 0;
};

// Returns nothing if the descriptor is not a terminal, and 24 rows of 80 columns if the terminal does not
// report its size.
std::optional<TerminalSize> terminalSize(int descriptor);

// The line width for help texts: the terminal's width, between 50 and 100 columns; 80 without a terminal.
int helpColumns();

} // namespace ringmaster::cli
