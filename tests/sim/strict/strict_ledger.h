// SPDX-License-Identifier: GPL-3.0-or-later
// Writes strict keys that nothing replaces, and checks that listings and backups have each one that was
// acknowledged before they began.
#pragma once

#include "nodecore/lab/check/history/checkers.h"
#include "tests/sim/scenario.h"
#include "tests/sim/trace.h"

#include <functional>
#include <optional>
#include <vector>

namespace ringmaster::sim {

class StrictLedger {
public:
    // All arguments must outlive this object, and this object must outlive the events in the cluster's queue.
    StrictLedger(VirtualCluster& cluster, const Scenario& scenario, Trace& trace);

    // Spreads writes over this time. A listing and a backup follow some acknowledgements at once.
    void writeDuring(Duration time, int writes);
    // Takes a listing and a backup, and runs the cluster meanwhile. Returns why one of them has failed.
    std::optional<QString> audit();

    // Also those whose write has failed.
    std::vector<QByteArray> keys() const;
    const QByteArrayList& acknowledged() const { return m_acknowledged; }
    // The keys may be deleted from now on.
    void forget() { m_acknowledged.clear(); }
    const std::vector<history::Violation>& violations() const { return m_violations; }

private:
    struct Audit {
        QByteArrayList missing;
        std::optional<quint64> rings; // see sharedRings()
        MonoTime began;
        std::function<void(std::optional<QString> failure)> done;
    };

    void write();
    Audit beginAudit(std::function<void(std::optional<QString>)> done);
    void list(int node, const ObjectCursor& from, Audit audit);
    void backUp(const Audit& audit);
    std::optional<QString> readBackup(Audit& audit);
    void judge(const Audit& audit, int rule, const QString& what);
    // Returns the digest of the rings if all members run, reach each other, and see the same ones.
    std::optional<quint64> sharedRings() const;
    std::vector<int> runningNodes() const;

    VirtualCluster& m_cluster;
    const Scenario& m_scenario;
    Trace& m_trace;
    SeededRandom m_random;
    int m_written = 0;
    QByteArrayList m_acknowledged;
    std::vector<history::Violation> m_violations;
};

} // namespace ringmaster::sim
