// SPDX-License-Identifier: GPL-3.0-or-later
// What the top bar says about the safety of a cluster's nodes.
#pragma once

#include "nodecore/protocol/words/security.h"

#include <QCoreApplication>
#include <QDateTime>

#include <map>

namespace ringmaster {

struct SecurityNotice {
    QString text;   // a few words; empty if there is nothing to say
    QString detail; // what it means, and what to do

    Q_DECLARE_TR_FUNCTIONS(SecurityNotice)
};

using SecurityByNode = std::map<QString, NodeSecurity>;

// About nodes that were started with --insecure.
SecurityNotice insecureNotice(const SecurityByNode& nodes);
// About the certificate that expires first, if it expires soon.
SecurityNotice expiryNotice(const SecurityByNode& nodes, const QDateTime& now);

} // namespace ringmaster
