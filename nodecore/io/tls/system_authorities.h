// SPDX-License-Identifier: GPL-3.0-or-later
// The authorities that this machine trusts, for a server whose authority the user has not named.
#pragma once

#include <QSslConfiguration>

namespace ringmaster {

// Qt searches the folders of Debian and of older systems. This adds the file in SSL_CERT_FILE, or, on a
// system without Debian's list, the list of Fedora, Arch, SUSE or Alpine. It reads the files once.
// Thread-safe.
QSslConfiguration withSystemAuthorities(QSslConfiguration tls);

} // namespace ringmaster
