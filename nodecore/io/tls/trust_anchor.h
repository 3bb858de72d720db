// SPDX-License-Identifier: GPL-3.0-or-later
// Lets an intermediate authority count by itself. OpenSSL otherwise asks for its root, and whoever trusts the
// root also trusts all its other children. Qt, HAProxy and nginx have no switch for that, but OpenSSL ends a
// chain at a certificate that is marked as trusted.
#pragma once

#include <QList>
#include <QSslCertificate>

namespace ringmaster {

// Returns the certificates of a PEM text, each marked as trusted to vouch for servers.
QList<QSslCertificate> trustAnchorsIn(const QByteArray& pem);
// Returns them as "TRUSTED CERTIFICATE" blocks for other programs; empty if all are roots, which need no
// mark.
QByteArray markedPemOf(const QList<QSslCertificate>& anchors);

} // namespace ringmaster
