// SPDX-License-Identifier: GPL-3.0-or-later
// Ends the program if a system call has failed.
#pragma once

#include <cstdio>
#include <cstdlib>

namespace ringmaster::bare {

template <class Number>
Number checked(Number result, const char* call)
{
    if (result < 0) {
        std::perror(call);
        std::_Exit(1);
    }
    return result;
}

} // namespace ringmaster::bare
