// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps OpenSSL from freeing its state when the program exits. Include this in a source of each library that
// calls OpenSSL.
//
// QThread::wait() returns before the thread has run the destructors of its thread-local data. OpenSSL's exit
// handler frees the same data, so a program that exits right after the wait could free it twice.
#pragma once

#include <openssl/crypto.h>

namespace ringmaster {

// The option counts only in the first call into OpenSSL, so it is passed before main().
inline const bool opensslOutlivesThreads = OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr) == 1;

} // namespace ringmaster
