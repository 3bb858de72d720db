// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a fuzzer over its corpus as a test, with any compiler.
#pragma once

#include <cstddef>
#include <cstdint>

namespace ringmaster::fuzz {

using Fuzzer = int (*)(const uint8_t* data, size_t size);

// Feeds every file of the folder argv[1] to the fuzzer, and returns the exit code. An empty folder fails.
int replay(Fuzzer fuzzer, int argc, char** argv);

template <Fuzzer fuzzer>
int replayMain(int argc, char** argv)
{
    return replay(fuzzer, argc, argv);
}

} // namespace ringmaster::fuzz
