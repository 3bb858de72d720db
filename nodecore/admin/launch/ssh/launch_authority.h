// SPDX-License-Identifier: GPL-3.0-or-later
// The certificate authority of a cluster that is launched over ssh. It stays in a folder of this machine,
// with the files of "ringctl pki init", so ringctl can add users and renew certificates. Its key is never
// copied.
#pragma once

#include "nodecore/admin/launch/ssh/remote_node.h"
#include "nodecore/io/httpclient/credentials.h"
#include "nodecore/io/tls/pki_folder.h"

namespace ringmaster {

class LaunchAuthority {
public:
    // Creates nothing yet.
    explicit LaunchAuthority(QString folder);

    QString folder() const { return m_path; }
    // The SHA-256 of ca.crt, as startScript() writes it, in hexadecimal; empty if there is no authority yet.
    QString checksum() const;

    // Issues or renews the node's certificate, for its address. Creates the authority at the first call.
    [[nodiscard]] Result<NodeCertificates> certify(const RemoteNode& node) const;
    // Issues or renews the certificate of root, and returns the files with which a client signs in as root.
    [[nodiscard]] Result<CredentialFiles> certifyRoot() const;

private:
    Result<void> ensure(CertificateKind kind, const QString& name, const QStringList& hosts) const;

    QString m_path;
    PkiFolder m_pki;
};

} // namespace ringmaster
