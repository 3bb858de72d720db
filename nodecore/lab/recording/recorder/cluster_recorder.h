// SPDX-License-Identifier: GPL-3.0-or-later
// Records what a running cluster does: the requests of all members, their states, the ring and injected
// faults. It only reads, and it never sees a value. Members may die, return or join meanwhile.
//
// Asynchronous; lives on one thread. Everything stays in memory until result().
#pragma once

#include "nodecore/client/survey/live_survey.h"
#include "nodecore/lab/recording/recorder/node_tap.h"

#include <QDateTime>

#include <map>

namespace ringmaster {

struct RecorderOptions {
    int maxEvents = 100'000; // at most recording::maxEvents
    // Gives the name under which a key is recorded. Empty: keys are called key-1, key-2, ...
    std::function<QString(const QByteArray& key)> nameOfKey = {};
};

class ClusterRecorder : public QObject {
    Q_OBJECT
public:
    // Begins at once. seeds: addresses of some members.
    ClusterRecorder(QList<QUrl> seeds, RecorderOptions options);

    // Asks all members once more; stopped() follows within two seconds. Further calls do nothing.
    void stop();
    int nodeCount() const { return static_cast<int>(m_taps.size()); }
    // The remarks say how exact the times are, and what is missing.
    recording::Recording result() const;

Q_SIGNALS:
    // Every member has been asked once, so all requests from now on are recorded.
    void started();
    void stopped();

private:
    void takeSnapshot(const ClusterSnapshot& snapshot);
    void checkProgress();
    void finish();
    bool haveAllPolledSince(recording::Time time) const;
    recording::Time now() const;
    // Returns the largest uncertainty of a request's time.
    recording::Time addRequests(std::vector<recording::Event>& events) const;

    const RecorderOptions m_options;
    const QDateTime m_began = QDateTime::currentDateTime();
    QElapsedTimer m_clock;
    QString m_cluster;
    QString m_partitioner;
    QHash<QString, QString> m_actorNames;
    std::vector<recording::Event> m_rings;
    bool m_hasStarted = false;
    bool m_isFull = false; // it has stopped by itself, at the limit of events
    std::optional<recording::Time> m_stopAsked;
    bool m_hasStopped = false;
    std::map<QString, std::unique_ptr<NodeTap>> m_taps; // by node
    LiveSurvey m_survey;
};

} // namespace ringmaster
