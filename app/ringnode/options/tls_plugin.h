// SPDX-License-Identifier: GPL-3.0-or-later
// The node's own ports use OpenSSL directly. Its connections to syslog and to registries use Qt's TLS
// backend, which is a plugin.
#pragma once

#include "app/common/value_reader.h"

#include <QSslSocket>

namespace ringmaster::cli {

// Fails the option and returns false if the plugin cannot be loaded.
inline bool requireTlsPlugin(ValueReader& from, const QString& option)
{
    if (QSslSocket::supportsSsl())
        return true;
    from.fail(option, QStringLiteral("needs Qt's TLS plugin, tls/libqopensslbackend.so, which is not "
                                     "installed or cannot be loaded (Debian: libqt6network6)."));
    return false;
}

} // namespace ringmaster::cli
