// SPDX-License-Identifier: GPL-3.0-or-later
// Measures how often a read is fresh. A trial writes a new key with W, waits after the acknowledgement, and
// reads the key with R. The trials take turns through all pairs of members.
//
// One object is one run, which starts at once. Lives on one thread. Destroying it before finished() leaves
// keys below prefix() in the cluster.
#pragma once

#include "nodecore/lab/check/scratch_keys.h"
#include "nodecore/lab/check/trace_sampler.h"
#include "nodecore/lab/staleness/measurement.h"

namespace ringmaster::check {

struct ProbeSpec {
    static constexpr int maxTrials = KeyRemover::maxInFlight;

    staleness::Quorums quorums;
    int waitMs = 0;   // between the write's acknowledgement and the read
    int trials = 300; // 1..maxTrials
};

class StalenessProbe : public QObject {
    Q_OBJECT
public:
    // REQUIRES: whyNoForecast(cluster) is empty, and the quorums are within 1..replicasIn(cluster).
    StalenessProbe(const ClusterSnapshot& cluster, const ProbeSpec& spec, QObject* parent = nullptr);

    // Begins no more trials, removes the keys and emits finished(). A failed request also stops the run.
    void stop() { m_isStopping = true; }

    const ProbeSpec& spec() const { return m_spec; }
    const staleness::Measurement& measurement() const { return m_measurement; }
    // The message of the first failed request; empty if there was none.
    const QString& problem() const { return m_problem; }
    const QByteArray& prefix() const { return m_scratch.prefix(); }
    // After finished(): the times of the members' latest traces, taken when the last trial had ended.
    const staleness::Samples& samples() const { return m_samples; }
    bool mayHaveLeftKeys() const { return m_mayHaveLeftKeys; }

Q_SIGNALS:
    void trialEnded();
    void finished();

private:
    struct Trial {
        Key key;
        QString writer;
        QString reader;
    };

    void beginTrials();
    void write(const Trial& trial);
    void read(const Trial& trial);
    // Returns a callback that calls `next` with a successful answer, and stops the run otherwise.
    ClientCallback<ClientValue> onSuccess(std::function<void(const ClientValue&)> next);
    void endTrial();
    void removeKeys();

    const ClusterSnapshot m_cluster;
    const ProbeSpec m_spec;
    MemberClients m_members;
    ScratchKeys m_scratch;
    std::unique_ptr<TraceSampler> m_sampler;
    std::vector<KeyToRemove> m_written;
    std::vector<double> m_clientMs; // under the load of the trials, unlike those of a TraceSampler
    int m_begun = 0;
    int m_running = 0;
    bool m_isStopping = false;
    bool m_mayHaveLeftKeys = false;
    QString m_problem;
    staleness::Measurement m_measurement;
    staleness::Samples m_samples;
};

} // namespace ringmaster::check
