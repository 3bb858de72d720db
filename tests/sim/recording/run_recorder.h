// SPDX-License-Identifier: GPL-3.0-or-later
// Records a run for the window (nodecore/lab/recording). It only reads the cluster, and never reads a clock
// of a node, so the run stays the same as without a recorder.
//
// After each event of the queue, and before it records anything, it compares processes, ring and disks with
// what it has recorded. So a commit appears before the acknowledgement that follows from it.
#pragma once

#include "tests/sim/recording/narrator.h"
#include "tests/sim/recording/touched_keys.h"

namespace ringmaster::sim {

class RunRecorder {
public:
    // Begins to watch, after the cluster's WriteWatcher is set and before any node starts. Call the functions
    // below only while the cluster exists, except takeEvents().
    void watch(VirtualCluster& cluster);

    void note(const QString& text);
    void operation(const Operation& operation);
    // id: nothing for a fault that does not last.
    void faultBegins(std::optional<int> id, const QString& text);
    // Does nothing if the fault is not active.
    void faultEnds(int id);
    void allFaultsEnd();
    // The cluster has formed; the events so far become background.
    void clientsBegin();
    // Inserts the first violations at the moments at which they are visible.
    void object(const std::vector<Violation>& violations, const History& history);

    std::vector<recording::Event> takeEvents() { return std::move(m_events); }

private:
    struct SeenNode {
        std::optional<recording::NodeChange> state;
        MonoTime startedAt;
        TouchedKeys touched;
        std::map<Key, QString> holdings;
    };

    void message(int from, int to, VirtualNetwork::Fate fate, QByteArrayView bytes, MonoTime sent);
    void add(recording::Event event);
    void append(recording::Event event);
    void look();
    bool lookAtProcess(int node);
    void lookAtDisk(int node, const std::set<Key>& keys);
    void lookAtRing();

    VirtualCluster* m_cluster = nullptr;
    Narrator m_narrator;
    std::map<int, SeenNode> m_nodes;
    recording::Ring m_ring;
    std::map<int, QString> m_activeFaults; // their texts, by id
    std::vector<recording::Event> m_events;
};

} // namespace ringmaster::sim
