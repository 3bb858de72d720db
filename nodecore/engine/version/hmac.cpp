// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/hmac.h"

#include "nodecore/engine/version/openssl_lifetime.h"

#include <array>
#include <openssl/core_names.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>

namespace ringmaster {

namespace {

const uchar* asOctets(QByteArrayView bytes)
{
    return reinterpret_cast<const uchar*>(bytes.data());
}

EVP_MAC* algorithm()
{
    static EVP_MAC* const hmac = EVP_MAC_fetch(nullptr, "HMAC", nullptr); // lives as long as the process
    return hmac;
}

} // namespace

void Hmac::Free::operator()(EVP_MAC_CTX* state) const
{
    EVP_MAC_CTX_free(state);
}

Hmac::Hmac(QByteArrayView key)
    : m_state(EVP_MAC_CTX_new(algorithm()))
{
    std::array<char, 7> digest{"SHA256"};
    const std::array<OSSL_PARAM, 2> parameters{
        OSSL_PARAM_construct_utf8_string(OSSL_MAC_PARAM_DIGEST, digest.data(), 0),
        OSSL_PARAM_construct_end()};
    if (!EVP_MAC_init(m_state.get(), asOctets(key), static_cast<size_t>(key.size()), parameters.data()))
        qFatal("OpenSSL offers no HMAC-SHA-256.");
}

Hmac::Hmac(const Hmac& other)
    : m_state(EVP_MAC_CTX_dup(other.m_state.get()))
{}

Hmac& Hmac::operator=(const Hmac& other)
{
    m_state.reset(EVP_MAC_CTX_dup(other.m_state.get()));
    return *this;
}

QByteArray Hmac::of(QByteArrayView message) const
{
    constexpr qsizetype macBytes = 32;
    QByteArray mac(macBytes, Qt::Uninitialized);
    EVP_MAC_init(m_state.get(), nullptr, 0, nullptr); // begins again after the key
    EVP_MAC_update(m_state.get(), asOctets(message), static_cast<size_t>(message.size()));
    EVP_MAC_final(m_state.get(), reinterpret_cast<uchar*>(mac.data()), nullptr, macBytes);
    return mac;
}

bool equalInConstantTime(QByteArrayView a, QByteArrayView b)
{
    return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), static_cast<size_t>(a.size())) == 0;
}

} // namespace ringmaster
