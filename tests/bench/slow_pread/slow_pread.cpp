// SPDX-License-Identifier: GPL-3.0-or-later
// For LD_PRELOAD: while the file $SLOW_PREAD_FLAG exists, each pread takes 1 ms longer, as on a network disk.
// It also appends a letter to that file: "m" on the main thread, "o" on any other.
#include <cstdlib>
#include <dlfcn.h>
#include <fcntl.h>
#include <unistd.h>

extern "C" [[gnu::visibility("default")]] ssize_t pread64(int file, void* to, size_t bytes, off64_t offset)
{
    static const char* const flag = std::getenv("SLOW_PREAD_FLAG");
    static const auto original = reinterpret_cast<decltype(&pread64)>(::dlsym(RTLD_NEXT, "pread64"));
    if (const int log = flag != nullptr ? ::open(flag, O_WRONLY | O_APPEND | O_CLOEXEC) : -1; log >= 0) {
        if (::write(log, ::gettid() == ::getpid() ? "m" : "o", 1) != 1)
            std::abort();
        ::close(log);
        ::usleep(1000);
    }
    return original(file, to, bytes, offset);
}
