// SPDX-License-Identifier: GPL-3.0-or-later
// How a node decides who may do what. resources/manual/operating/security.md explains the trade-offs.
#pragma once

#include "nodecore/server/access/secrets.h"

#include <QHostAddress>

namespace ringmaster {

struct AccessOptions {
    // False: credentials are ignored, and every client may do everything. TLS turns it on.
    bool isClosed = false;
    UserRole anonymous = UserRole::None; // the role of a closed node's clients without credentials
    // A closed node reads the users this often, so a revocation takes at most this long, and one read.
    Duration refreshEvery = std::chrono::seconds(2);
    // While the users cannot be read, the last copy is used for this long. Then users are refused.
    Duration grace = std::chrono::minutes(5);
    int maxUnauthenticated = 256; // connections of one address; 0: no limit
    PasswordCost passwordCost = {};
    QList<QHostAddress> trustedProxies = {}; // their X-Forwarded-For names the client
    QString auditFile = {};                  // empty: no audit log
    bool auditsKeys = false;                 // the audit log also gets every read and write of a key
};

} // namespace ringmaster
