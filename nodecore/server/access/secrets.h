// SPDX-License-Identifier: GPL-3.0-or-later
// Makes tokens, and makes and verifies the hashes of passwords, with OpenSSL and libargon2. Thread-safe.
#pragma once

#include "nodecore/engine/version/hmac.h"
#include "nodecore/server/access/principal.h"

namespace ringmaster {

// From the operating system's generator.
QByteArray secretBytes(qsizetype count);
quint64 randomRecordId(); // never 0

// Returns a token with 256 random bits.
QByteArray newTokenText(AccessTokenId id);
// SHA-256. A token is too random to be guessed, so it needs neither a salt nor a slow hash.
QByteArray hashOfTokenText(QByteArrayView text);

// The parameters of Argon2id (RFC 9106), with one lane. The defaults are OWASP's recommendation.
struct PasswordCost {
    quint32 memoryKib = 19 * 1024;
    quint32 passes = 2;
};

inline constexpr qsizetype leastPasswordBytes = 8;
inline constexpr qsizetype mostPasswordBytes = 1024;

// These two take tens of milliseconds: do not call them on the node's thread.
// Returns the PHC string, which contains the salt and the cost; empty if memory is short.
QByteArray hashPassword(const QByteArray& password, PasswordCost cost);
// Returns false for an empty hash, after as much work as a hash of this cost takes.
bool verifyPassword(const QByteArray& hash, const QByteArray& password, PasswordCost cost);

} // namespace ringmaster
