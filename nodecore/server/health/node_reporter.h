// SPDX-License-Identifier: GPL-3.0-or-later
// Makes this node's own report. On the node's thread; a thread of its own looks at the disk.
#pragma once

#include "nodecore/protocol/health/node_report.h"
#include "nodecore/protocol/words/security.h"

#include <QDeadlineTimer>

#include <deque>
#include <functional>

namespace ringmaster {

class Clock;
class NodeHealth;
class PortProber;
class Worker;
struct Member;

// True if the member holds data or is about to. Only these members count in findings.
bool isOnRing(const Member& member);

class NodeReporter {
public:
    // All must outlive the reporter, except the worker's calls.
    struct Ports {
        NodeHealth& node;
        const Clock& clock;
        Worker& worker;
        PortProber& prober;
        std::function<void(NodeReport&)> complete; // adds what the services beside the engine know
        std::function<NodeSecurity()> security;
        QString dataFolder; // empty if the store has none
    };
    explicit NodeReporter(Ports ports);

    // Looks at the disk and at the ports that this node probes, and then calls `done`. While the disk does
    // not answer, the report has what the node saw before.
    void report(std::function<void(const NodeReport&)> done);
    // With what the last look at the disk has found.
    NodeReport current() const;
    // Call this once in each round: the failing requests of a report are those of the last few rounds.
    void beginRound();
    // Of the last report.
    qint64 storedBytes() const { return m_disk.storedBytes; }
    qint64 freeBytes() const { return m_disk.freeBytes; }
    const std::optional<ServerReport>& server() const { return m_disk.server; }

private:
    struct Disk {
        qint64 bytes = 0;
        qint64 freeBytes = 0;
        qint64 storedBytes = 0;
        std::optional<ServerReport> server = {};
    };
    struct Counts {
        qint64 requests = 0;
        qint64 failures = 0;
    };

    Counts counts() const;

    Ports m_ports;
    Disk m_disk;
    bool m_isLooking = false;
    QDeadlineTimer m_lookEnds;   // afterwards, what the last look has found is too old
    std::deque<Counts> m_rounds; // at their beginnings, the oldest first
};

} // namespace ringmaster
