// SPDX-License-Identifier: GPL-3.0-or-later
// Follows one node for a recording: asks for its new traces and its injected faults five times a second, and
// listens to its events. If the node does not answer, the tap records that and keeps asking.
//
// Lives on one thread.
#pragma once

#include "nodecore/client/event_stream.h"
#include "nodecore/client/node_client.h"
#include "nodecore/lab/recording/recorder/clock_offset.h"

#include <QTimer>

namespace ringmaster {

struct TappedTrace {
    ClientTrace trace;
    recording::Time began{0};       // by the recorder's clock
    recording::Time uncertainty{0}; // of `began`
};

class NodeTap : public QObject {
    Q_OBJECT
public:
    static constexpr std::chrono::milliseconds pollEvery{200};

    // clock: the recorder's; must outlive the tap. faultId: for this node's faults in the recording.
    NodeTap(QString node, int faultId, const QElapsedTimer& clock);

    // Call this at first, and whenever the member's record changes.
    void setMember(const MemberSnapshot& member, const QUrl& url);
    // Asks now, unless a question is on its way.
    void poll();

    // True if the node has answered, or failed to answer, a question that was asked at or after this time.
    bool hasPolledSince(recording::Time time) const { return m_lastPolled >= time; }
    // An estimate of the events that this node adds to the recording.
    qint64 eventCount() const { return m_steps + m_traces.size() + std::ssize(m_events); }
    // True if the node took more requests between two polls than it keeps traces.
    bool hasMissedRequests() const { return m_hasMissedRequests; }

    QList<TappedTrace> traces() const;
    // All events except those of requests, not sorted by time.
    const std::vector<recording::Event>& events() const { return m_events; }

Q_SIGNALS:
    void polled();

private:
    struct Kept {
        ClientTrace trace;
        recording::Time began; // by the node's clock
        size_t offset = 0;     // index into m_offsets
    };

    recording::Time now() const;
    void takeAnswer(const ClientResult<QJsonObject>& answer, recording::Time asked);
    // Returns what is wrong with the answer; empty if nothing is.
    QString takeTraces(const QJsonObject& answer, recording::Time asked);
    void takeFaults(const ClientResult<QJsonObject>& answer);
    void takeEvent(const QJsonObject& event);
    void takeView(const ClusterSnapshot& view);
    void setState(const recording::NodeChange& state, recording::Time at);
    void note(const QString& text);

    const QString m_node;
    const int m_faultId;
    const QElapsedTimer& m_clock;
    QUrl m_url;
    QString m_memberState;
    std::optional<recording::NodeChange> m_state; // as last recorded
    recording::Time m_stateSince{0};
    QString m_faults;            // as last recorded; empty: none
    QString m_problem;           // likewise: why its traces cannot be read
    QSet<QString> m_unreachable; // members that this node cannot reach
    bool m_isPolling = false;
    bool m_mayHaveFaults = true; // until the node says that injection is off
    bool m_hasMissedRequests = false;
    recording::Time m_lastPolled{-1};

    // By the node's clock; nothing before its first answer.
    std::optional<recording::Time> m_since; // traces that began earlier are complete
    std::optional<recording::Time> m_lastAnswer;
    std::vector<ClockOffset> m_offsets; // a new one whenever the clocks have drifted apart
    QHash<QString, Kept> m_traces;      // by id
    qint64 m_steps = 0;
    std::vector<recording::Event> m_events;

    QTimer m_timer;
    NodeClient m_client;
    EventStream m_stream;
};

} // namespace ringmaster
