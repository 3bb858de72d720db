// SPDX-License-Identifier: GPL-3.0-or-later
// HMAC-SHA-256 (RFC 2104) with a fixed key.
//
// Keeps the state after the key, so that a short message costs a fifth of QMessageAuthenticationCode. Not
// thread-safe; copies are independent.
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <memory>

using EVP_MAC_CTX = struct evp_mac_ctx_st;

namespace ringmaster {

class Hmac {
public:
    explicit Hmac(QByteArrayView key);
    Hmac(const Hmac& other);
    Hmac& operator=(const Hmac& other);
    Hmac(Hmac&&) = default;
    Hmac& operator=(Hmac&&) = default;
    ~Hmac() = default;

    QByteArray of(QByteArrayView message) const; // 32 bytes

private:
    struct Free {
        void operator()(EVP_MAC_CTX* state) const;
    };
    std::unique_ptr<EVP_MAC_CTX, Free> m_state;
};

// The time depends only on the lengths.
bool equalInConstantTime(QByteArrayView a, QByteArrayView b);

} // namespace ringmaster
