// SPDX-License-Identifier: GPL-3.0-or-later
// Where a Redis or Valkey server is, and how to sign in there. A plain value.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/io/httpclient/credentials.h"

namespace ringmaster {

struct RedisAddress {
    QString host;
    quint16 port = 6379;
    int database = 0;
    QByteArray user = {};
    QByteArray password = {};
    bool usesTls = false;
    CredentialFiles tls = {};
    // For the address of a Sentinel. Its master is reached with the other fields.
    QByteArray master = {};           // empty: the only one
    QByteArray sentinelPassword = {}; // empty: the user and password above, or none

    // True if the text begins like an address, and so names no file.
    static bool isMeantBy(const QString& text);
    // Reads redis://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE]. rediss:// means TLS, and Valkey's two schemes
    // count too. Returns Malformed, without repeating the text.
    [[nodiscard]] static Result<RedisAddress> parse(const QString& text);
    // Without the password.
    QString text() const;
};

} // namespace ringmaster
