// SPDX-License-Identifier: GPL-3.0-or-later
// Answers the probes of other members with the work of a client's request: a read at a quorum, and a commit.
//
// The commit stays on this node's disk, and each node gets its own probes. A replicated write would prove no
// more, and would keep a cluster at rest busy with hints, repair and backups. On the node's thread.
#pragma once

#include "nodecore/server/http/routing/route.h"

#include <QDeadlineTimer>
#include <QJsonObject>
#include <QSet>

namespace ringmaster {

class Node;
class Store;

class ProbeAnswers : public QObject {
public:
    // The request's field that names the ports which the prober's last round has reached. The node keeps that
    // for later probers, which could otherwise not tell a firewall that has closed from one that never
    // admitted members.
    static constexpr const char* reachedField = "X-Ring-Reached";

    // All must outlive this object.
    struct Ports {
        Node& node;
        Store& store;
        // By "redis" and "avro": the "address" at which other machines reach the port, and whether it is
        // "in_use".
        std::function<QJsonObject()> otherPorts;
    };
    explicit ProbeAnswers(Ports ports);

    Route route();
    // True if a probe has arrived during the last two rounds.
    bool wasProbed() const { return !m_probedUntil.hasExpired(); }
    // Commits now, so that the store notices a disk that something else has filled.
    void commit(const std::function<void(const Result<void>&)>& done = {});

private:
    void answer(const HttpRequest& request, const HttpReply& reply);
    QJsonObject description() const;

    Ports m_ports;
    QSet<QString> m_reached;
    QDeadlineTimer m_probedUntil;
    QDeadlineTimer m_nextCommit;
    std::optional<QDeadlineTimer> m_commitDeadline; // while a commit runs
};

} // namespace ringmaster
