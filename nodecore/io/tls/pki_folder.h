// SPDX-License-Identifier: GPL-3.0-or-later
// The folder of a cluster's certificate authority: ca.crt and ca.key, and NAME.crt and NAME.key for each node
// and user. Only the owner may read a key, and no key is ever overwritten. Changes of several processes
// take turns.
#pragma once

#include "nodecore/io/tls/authority.h"

#include <QDir>

namespace ringmaster {

// Like writeDurably(), for a file that only its owner may read.
[[nodiscard]] Result<void> writeSecret(const QString& path, const QByteArray& bytes);

class PkiFolder {
public:
    // The usual lifetimes.
    static constexpr int authorityDays = 3650;
    static constexpr int certificateDays = 730; // Apple's clients refuse more than 825
    // A certificate is valid from an hour ago, for machines whose clock is behind.
    static constexpr qint64 backdatedSeconds = 3600;

    // Adds the node's name and the loopback addresses.
    static QStringList hostsOfNode(const QString& name, QStringList hosts);

    struct Entry {
        QString file;
        CertificateInfo certificate;
    };

    explicit PkiFolder(const QString& path)
        : m_folder(path)
    {}

    QString certificateFile(const QString& name) const;
    QString keyFile(const QString& name) const;
    // Returns the names of the nodes and users whose certificate and key are here.
    QStringList issuedNames() const;

    // Creates the folder if necessary, and the authority. Returns Conflict if there already is one.
    [[nodiscard]] Result<Entry> createAuthority(int days) const;
    // A node's certificate also names the node itself and the loopback addresses as hosts. Returns Conflict
    // if the name is taken.
    [[nodiscard]] Result<Entry> issue(CertificateKind kind, const QString& name, const QStringList& hosts,
                                      int days) const;
    // Certifies the same key again, so that only one file changes. hosts: empty keeps the present ones.
    [[nodiscard]] Result<Entry> renew(const QString& name, const QStringList& hosts, int days) const;
    // Lists the key as revoked in ca.crt, and moves certificate and key into the folder "revoked", so that
    // nothing renews them and the name is free again. The entry names the moved certificate.
    [[nodiscard]] Result<Entry> revoke(const QString& name) const;

private:
    Result<CertifiedKey> sign(CertificateOrder order, int days) const;
    Result<Entry> storeNew(const QString& name, const CertifiedKey& made) const;
    Result<Entry> storeCertificate(const QString& name, const QByteArray& pem) const;

    QDir m_folder;
};

} // namespace ringmaster
