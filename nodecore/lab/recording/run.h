// SPDX-License-Identifier: GPL-3.0-or-later
// A recording with indexes that give the state of the cluster after any event, without playing the events
// before it. Immutable; any thread may read it.
#pragma once

#include "nodecore/lab/recording/recording.h"

#include <QHash>

namespace ringmaster::recording {

struct Filter {
    QString key = {}; // if not empty: hide requests, messages and disks that are not about this key
    bool showsBackground = false;
    friend bool operator==(const Filter&, const Filter&) = default;
};

class Run {
public:
    explicit Run(Recording recording = {});

    const Recording& recording() const { return m_recording; }
    int size() const { return static_cast<int>(m_recording.events.size()); }
    const Event& at(EventIndex index) const { return m_recording.events.at(static_cast<size_t>(index)); }
    Time duration() const { return size() == 0 ? Time(0) : at(size() - 1).at; }

    // All nodes that any event names; n2 comes before n10.
    const QStringList& nodes() const { return m_nodes; }
    bool hasKey(const QString& key) const { return m_slots.contains(key); }
    // Returns nothing if no request of the key was recorded.
    std::optional<Slot> slotOf(const QString& key) const { return m_slots.value(key); }

    // The following lists ascend.
    std::vector<EventIndex> select(const Filter& filter) const;
    const std::vector<EventIndex>& objections() const { return m_objections; }
    // The turning points: faults and their ends, nodes that stop or return, later rings, and objections.
    const std::vector<EventIndex>& marks() const { return m_marks; }

    // The state after the event `now`. Pointers are null if nothing was recorded until then; they live as
    // long as the run.
    const NodeChange* stateOf(const QString& node, EventIndex now) const;
    const Ring* ringAfter(EventIndex now) const;
    const Event* storedBy(const QString& node, const QString& key, EventIndex now) const;
    std::vector<EventIndex> activeFaults(EventIndex now) const;
    std::vector<EventIndex> runningRequests(EventIndex now) const;

private:
    // Faults or requests, from the event that begins each until the event that ends it.
    class Spans {
    public:
        void begin(int id, EventIndex at);
        void end(int id, EventIndex at);
        std::vector<EventIndex> openAfter(EventIndex now) const;

    private:
        std::vector<std::pair<EventIndex, EventIndex>> m_spans; // ascending by their beginning
        QHash<int, size_t> m_open;                              // by id
    };

    void index(EventIndex now);
    bool isMark(EventIndex now) const;
    const Event* latest(const std::vector<EventIndex>& events, EventIndex now) const;

    Recording m_recording;
    QStringList m_nodes;
    QHash<QString, std::optional<Slot>> m_slots;                          // by key
    QHash<QString, std::vector<EventIndex>> m_nodeChanges;                // by node
    QHash<std::pair<QString, QString>, std::vector<EventIndex>> m_stored; // by node and key
    std::vector<EventIndex> m_rings;
    std::vector<EventIndex> m_objections;
    std::vector<EventIndex> m_marks;
    Spans m_faults;
    Spans m_requests;
};

} // namespace ringmaster::recording
