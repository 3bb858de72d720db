// SPDX-License-Identifier: GPL-3.0-or-later
// The main() of a program that holds several test suites; see packaging/cmake/merge_sources.
#pragma once

#include <initializer_list>

namespace ringmaster {

struct Suite {
    const char* name;
    int (*main)(int argc, char** argv);
};

// Runs the suite whose name the program was started under, through a link. A suite that starts its own
// program again gets the same suite. Returns the exit code, which is 2 if no suite is named.
int runSuite(int argc, char** argv, std::initializer_list<Suite> suites);

} // namespace ringmaster
