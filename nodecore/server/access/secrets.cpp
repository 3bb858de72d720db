// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/secrets.h"

#include "nodecore/engine/version/openssl_lifetime.h"

#include <QCryptographicHash>
#include <QtEndian>

#include <argon2.h>
#include <openssl/crypto.h>
#include <openssl/rand.h>

namespace ringmaster {

namespace {

constexpr quint32 saltBytes = 16;
constexpr quint32 passwordHashBytes = 32;

} // namespace

QByteArray secretBytes(qsizetype count)
{
    QByteArray bytes(count, Qt::Uninitialized);
    if (RAND_bytes(reinterpret_cast<unsigned char*>(bytes.data()), static_cast<int>(count)) != 1)
        qFatal("The system provides no random numbers.");
    return bytes;
}

quint64 randomRecordId()
{
    return std::max<quint64>(1, qFromUnaligned<quint64>(secretBytes(sizeof(quint64)).constData()));
}

QByteArray newTokenText(AccessTokenId id)
{
    return tokenText(id, secretBytes(tokenSecretBytes));
}

QByteArray hashOfTokenText(QByteArrayView text)
{
    return QCryptographicHash::hash(text, QCryptographicHash::Sha256);
}

QByteArray hashPassword(const QByteArray& password, PasswordCost cost)
{
    const QByteArray salt = secretBytes(saltBytes);
    std::vector<char> encoded(
        argon2_encodedlen(cost.passes, cost.memoryKib, 1, saltBytes, passwordHashBytes, Argon2_id));
    const int outcome = argon2id_hash_encoded(cost.passes, cost.memoryKib, 1, password.constData(),
                                              static_cast<size_t>(password.size()), salt.constData(),
                                              saltBytes, passwordHashBytes, encoded.data(), encoded.size());
    return outcome == ARGON2_OK ? QByteArray(encoded.data()) : QByteArray();
}

bool verifyPassword(const QByteArray& hash, const QByteArray& password, PasswordCost cost)
{
    if (hash.isEmpty()) {
        hashPassword(password, cost);
        return false;
    }
    return argon2id_verify(hash.constData(), password.constData(), static_cast<size_t>(password.size())) ==
           ARGON2_OK;
}

} // namespace ringmaster
