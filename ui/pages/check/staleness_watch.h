// SPDX-License-Identifier: GPL-3.0-or-later
// The data of the staleness dial: the times of recent traces, and the measurements made so far. GUI thread.
//
// While it is on, it takes new times every few seconds. After a measurement it keeps the times of that
// measurement, so that prediction and measurement describe the same conditions.
#pragma once

#include "nodecore/lab/check/staleness_probe.h"
#include "ui/session/session.h"

#include <QTimer>

namespace ringmaster {

class StalenessWatch : public QObject {
    Q_OBJECT
public:
    // session must outlive the watch.
    explicit StalenessWatch(const Session& session);

    void setOn(bool isOn);
    // Returns nothing if the traces do not suffice.
    std::optional<staleness::Forecast> forecast(staleness::Quorums quorums) const;
    int traces() const { return m_samples.traces; }
    // By the time since the write, in ms. Includes the running measurement.
    std::map<int, staleness::Measurement> measured(staleness::Quorums quorums) const;
    bool hasMeasurements() const { return !m_measured.empty(); }

    // Does nothing while a measurement runs, or if the cluster allows none.
    void measure(const check::ProbeSpec& spec);
    bool isMeasuring() const { return m_probe != nullptr; }
    void stopMeasuring();
    void forgetMeasurements();

Q_SIGNALS:
    void samplesChanged();
    void measuredChanged(); // also when a measurement begins or ends
    void keysLeft();        // a measurement could not remove its keys; failed() follows
    void failed(const QString& message);

private:
    void sample();
    void noteProgress();
    void finishMeasuring();

    const Session& m_session;
    QTimer m_sampling;
    std::unique_ptr<check::TraceSampler> m_sampler;
    bool m_isSampling = false;
    check::StalenessProbe* m_probe = nullptr; // a child
    staleness::Layout m_layout;               // when the samples were taken
    staleness::Samples m_samples;
    std::map<staleness::Quorums, std::map<int, staleness::Measurement>> m_measured;
};

} // namespace ringmaster
