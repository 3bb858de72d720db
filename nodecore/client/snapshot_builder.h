// SPDX-License-Identifier: GPL-3.0-or-later
// Builds a ClusterSnapshot from answers that arrived at different times (members, ring, statistics), and from
// the nodes that did not answer this program. Pure: the caller passes the time in.
#pragma once

#include "nodecore/client/client_json.h"

#include <QHash>
#include <QUrl>

#include <chrono>

namespace ringmaster {

class SnapshotBuilder {
public:
    using Time = std::chrono::milliseconds; // since any start

    // How long a node that did not answer this program counts as unreachable, whatever the members report:
    // they need a moment to notice a failure. Afterwards the members' view counts, because perhaps only this
    // program cannot reach the node.
    static constexpr Time ownObservationLasts{5000};

    // answeredBy: the node that sent the members. It counts as reachable.
    void setMembers(const QUrl& answeredBy, const ClusterSnapshot& members);
    // Refuses {} as the URL, whose scheme decides whether the members are asked over TLS.
    void setMembers(std::nullptr_t, const ClusterSnapshot&) = delete;
    void setRing(ClientRing ring) { m_ring = std::move(ring); }
    void setStats(const ClientStats& stats) { m_stats = stats; }
    void noteUnresponsive(const QUrl& node, Time now) { m_unresponsiveSince.insert(node, now); }
    void noteAnswered(const QUrl& node) { m_unresponsiveSince.remove(node); }
    // Nodes that count as unreachable because they did not answer this program.
    QList<QUrl> unresponsiveNodes(Time now) const;
    void setDisconnected(const QString& problem);

    // True if the ring has changed since setRing().
    bool ringIsStale() const { return m_ring.digest != m_members.ringDigest || m_ring.tokens.isEmpty(); }
    ClusterSnapshot snapshot(Time now) const;
    const ClusterSnapshot& members() const { return m_members; } // as set, without ring and statistics
    // Returns the URLs of all members, reachable ones first.
    QList<QUrl> nodeUrls(Time now) const;
    // If a member listens on all addresses of its machine (0.0.0.0), its URL has the host of the node that
    // answered.
    QUrl urlOf(const MemberSnapshot& member) const;

private:
    bool isUnresponsive(const QUrl& node, Time now) const;
    bool isReachable(const MemberSnapshot& member, Time now) const;

    ClusterSnapshot m_members;
    QUrl m_answeredBy;
    ClientRing m_ring;
    ClientStats m_stats;
    QHash<QUrl, Time> m_unresponsiveSince;
};

// Returns the snapshot with members whose url() is https if that of the node that has listed them is.
ClusterSnapshot withSchemeOf(const QUrl& answeredBy, ClusterSnapshot snapshot);

// Returns http://<address>, or an invalid URL if the address is not host:port. Only for the nodes of a local
// cluster, which are open; a member may be closed, and has MemberSnapshot::url().
QUrl urlOfAddress(const QString& address);

} // namespace ringmaster
