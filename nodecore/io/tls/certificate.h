// SPDX-License-Identifier: GPL-3.0-or-later
// What an X.509 certificate says, as a value, and the files that hold certificates and keys.
#pragma once

#include "nodecore/base/result.h"

#include <QDateTime>
#include <QStringList>

namespace ringmaster {

// A certificate is a node's if its extended key usage names serverAuth.
enum class CertificateKind { Authority, Node, User };
QString nameOf(CertificateKind kind); // for example "node"

struct CertificateInfo {
    CertificateKind kind = CertificateKind::User;
    QString name;      // the common name; empty if there is none or more than one
    QString issuer;    // the common name of the authority
    QStringList hosts; // names and numeric addresses under which clients may reach a node
    QDateTime validFrom;
    QDateTime expires;
    QByteArray fingerprint; // SHA-256
    QByteArray keyDigest;   // SHA-256 of the public key, which a renewal keeps
};

// Returns the certificates in a PEM file, in order; at least one. Verifies nothing. Returns Malformed, with
// the path, if the file cannot be read or holds no certificate.
[[nodiscard]] Result<QList<CertificateInfo>> certificatesInFile(const QString& path);

// The same for PEM text; empty if it holds none.
QList<CertificateInfo> certificatesIn(const QByteArray& pem);

// The file of the authorities also lists the revoked keys, outside its PEM blocks: one line "revoked HEX
// NAME" for each. HEX is the keyDigest; NAME is for people.
QByteArray revocationLine(const CertificateInfo& certificate);
// Returns the digests of the revoked keys. Returns Malformed, with the path, if a line is damaged.
[[nodiscard]] Result<QByteArrayList> revokedKeysInFile(const QString& path);

// Returns the content of a regular file of at most 1 MiB, or Malformed with the path and the reason.
[[nodiscard]] Result<QByteArray> readPemFile(const QString& path);

// Returns the time for messages, such as "2027-03-01 12:00 UTC".
QString certificateTimeText(const QDateTime& time);

} // namespace ringmaster
