// SPDX-License-Identifier: GPL-3.0-or-later
// The authorities that this machine trusts, for a server whose authority the user has not named. The Qt and
// the OpenSSL of a bundle are Debian's, and look for them in Debian's folders.
#pragma once

#include <QSslConfiguration>

namespace ringmaster {

// The list of Fedora, Arch, SUSE or Alpine. Empty if there is none, or if the system has Debian's folders.
QString foreignAuthorityFile();

// Adds that list and the file in SSL_CERT_FILE to what Qt finds. It reads the files once. Thread-safe.
QSslConfiguration withSystemAuthorities(QSslConfiguration tls);

} // namespace ringmaster
