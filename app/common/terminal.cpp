// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/terminal.h"

#include <algorithm>
#include <sys/ioctl.h>
#include <unistd.h>

namespace ringmaster::cli {

std::optional<TerminalSize> terminalSize(int descriptor)
{
    if (::isatty(descriptor) != 1)
        return std::nullopt;
    winsize size = {};
    const bool isKnown = ::ioctl(descriptor, TIOCGWINSZ, &size) == 0 && size.ws_row > 0 && size.ws_col > 0;
    return isKnown ? TerminalSize{size.ws_row, size.ws_col} : TerminalSize{24, 80};
}

int helpColumns()
{
    constexpr int least = 50;
    constexpr int most = 100;
    const auto size = terminalSize(STDOUT_FILENO);
    return size ? std::clamp(size->columns, least, most) : 80;
}

} // namespace ringmaster::cli
