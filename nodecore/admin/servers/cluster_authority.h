// SPDX-License-Identifier: GPL-3.0-or-later
// The certificate authority of a cluster on servers. Its certificate and revocations belong to the record, so
// all machines and servers agree on them. Its key is only in DIR/pki. A node's key is only on its server.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/io/tls/authority.h"

namespace ringmaster {

class ClusterAuthority {
public:
    // folder: of the cluster. The record must outlive this object.
    ClusterAuthority(QString folder, ClusterRecord& record);

    // Puts a new authority in front of the record's, and keeps its key aside until store().
    [[nodiscard]] Result<void> create();
    // Keeps only the record's first authority, and the revocations.
    void dropOlder();
    // Adds the revocations that "ringctl pki revoke" has written into DIR/pki to the record.
    void learnRevocations();
    // other: the text of a ca.crt.
    void addRevocationsOf(const QString& other);
    // Makes DIR/pki match the record. Call it after the record is written.
    [[nodiscard]] Result<void> store() const;

    // Fails with the remedies unless this machine has the key of the record's first authority.
    [[nodiscard]] Result<void> checkKey() const;
    // Certifies a key for the node, its addresses, its earlier names and `names`. An empty key is made.
    // Changes nothing.
    [[nodiscard]] Result<CertifiedKey> certify(const NodeRecord& node, const QByteArray& key,
                                               const QStringList& names = {}) const;
    // Renews root's certificate. A key that another authority has certified is replaced.
    [[nodiscard]] Result<void> certifyRoot() const;
    void revoke(const QString& certificate);

    // Returns the key in the folder `source` if it is that of the record's first authority.
    std::optional<QByteArray> keyIn(const QString& source) const;
    // This machine knows of a copy of the key elsewhere: it has saved one, or has got the key from one.
    bool isSaved() const;
    [[nodiscard]] Result<void> noteSaved() const;
    [[nodiscard]] Result<void> keepKey(const QByteArray& key) const;
    // For a machine without the authority's key: it signs in as this node.
    [[nodiscard]] Result<void> borrow(const CertifiedKey& node) const;

private:
    QString path(const QString& file) const;

    QString m_folder;
    ClusterRecord& m_record;
};

} // namespace ringmaster
