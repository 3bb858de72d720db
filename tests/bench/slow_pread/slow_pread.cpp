// SPDX-License-Identifier: GPL-3.0-or-later
// For LD_PRELOAD: while the file $SLOW_PREAD_FLAG exists, each pread takes 1 ms longer, as on a network disk.
#include <cstdlib>
#include <dlfcn.h>
#include <unistd.h>

extern "C" [[gnu::visibility("default")]] ssize_t pread64(int file, void* to, size_t bytes, off64_t offset)
{
    static const char* const flag = std::getenv("SLOW_PREAD_FLAG");
    static const auto original = reinterpret_cast<decltype(&pread64)>(::dlsym(RTLD_NEXT, "pread64"));
    if (flag != nullptr && ::access(flag, F_OK) == 0)
        ::usleep(1000);
    return original(file, to, bytes, offset);
}
