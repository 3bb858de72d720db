// SPDX-License-Identifier: GPL-3.0-or-later
// Builds a ClusterSnapshot from answers that arrived at different times: members, ring and statistics. Pure.
#pragma once

#include "nodecore/client/client_json.h"

#include <QUrl>

namespace ringmaster {

class SnapshotBuilder {
public:
    // answeredBy: the node that sent the members.
    void setMembers(const QUrl& answeredBy, const ClusterSnapshot& members);
    // Refuses {} as the URL, whose scheme decides whether the members are asked over TLS.
    void setMembers(std::nullptr_t, const ClusterSnapshot&) = delete;
    void setRing(ClientRing ring) { m_ring = std::move(ring); }
    void setStats(const ClientStats& stats) { m_stats = stats; }
    void setDisconnected(const QString& problem);

    // True if the ring has changed since setRing().
    bool ringIsStale() const { return m_ring.digest != m_members.ringDigest || m_ring.tokens.isEmpty(); }
    ClusterSnapshot snapshot() const;
    const ClusterSnapshot& members() const { return m_members; } // as set, without ring and statistics
    // Returns the URLs of all members, reachable ones first.
    QList<QUrl> nodeUrls() const;
    // If a member listens on all addresses of its machine (0.0.0.0), its URL has the host of the node that
    // answered.
    QUrl urlOf(const MemberSnapshot& member) const;

private:
    ClusterSnapshot m_members;
    QUrl m_answeredBy;
    ClientRing m_ring;
    ClientStats m_stats;
};

// Returns the snapshot with members whose url() is https if that of the node that has listed them is.
ClusterSnapshot withSchemeOf(const QUrl& answeredBy, ClusterSnapshot snapshot);

// Returns http://<address>, or an invalid URL if the address is not host:port. Only for the nodes of a local
// cluster, which are open; a member may be closed, and has MemberSnapshot::url().
QUrl urlOfAddress(const QString& address);

} // namespace ringmaster
