// SPDX-License-Identifier: GPL-3.0-or-later
// The files that give a node its identity, all in PEM format.
#pragma once

#include <QString>

namespace ringmaster {

struct TlsFiles {
    QString certificate; // the node's own, followed by intermediate authorities if there are any
    QString key;         // its private key, without a password
    QString authority;   // the trusted authorities; several while one replaces another
};

} // namespace ringmaster
