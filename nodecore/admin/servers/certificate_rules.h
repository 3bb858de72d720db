// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which certificates of a cluster on servers are due. Pure.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/io/tls/certificate.h"

namespace ringmaster {

enum class CertificateState {
    Good,
    Aging, // past half its life, and the authority can give it a longer one
    Expired,
    Foreign, // missing, revoked, or of an authority that the cluster has left; only a new key helps
};

// certificate: PEM. Each job mends all states but Good, if its machine has the authority's key.
CertificateState stateOfCertificate(const QString& certificate, const ClusterRecord& record,
                                    const QDateTime& now);

inline bool isAccepted(CertificateState state)
{
    return state == CertificateState::Good || state == CertificateState::Aging;
}

// Returns the digest of the certified key; empty if the text holds no certificate.
QByteArray keyDigestOf(const QString& certificate);

} // namespace ringmaster
