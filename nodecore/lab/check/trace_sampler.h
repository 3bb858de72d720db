// SPDX-License-Identifier: GPL-3.0-or-later
// Collects the inputs of a staleness forecast from the members' recent traces. Only reads. Lives on one
// thread.
#pragma once

#include "nodecore/client/member_calls.h"
#include "nodecore/lab/staleness/forecast.h"

namespace ringmaster::check {

// Returns why neither the forecast nor a measurement applies to the cluster now; empty if they do.
QString whyNoForecast(const ClusterSnapshot& cluster);

// Nodes are numbered by their index in cluster.members.
staleness::Layout layoutOf(const ClusterSnapshot& cluster);
// Adds the times of a trace with steps. Ignores a trace that has failed, was forwarded or still waits for a
// replica.
void addSamples(const ClientTrace& trace, const ClusterSnapshot& cluster, staleness::Samples& samples);

// Returns the first `most` successful reads and writes of a listing. Deletes are left out: they often come in
// batches, such as the clean-up of a measurement, and their times are mostly waits for the rest of the batch.
QList<ClientTrace> tracesToSample(QList<ClientTrace> listed, int most);

class TraceSampler : public QObject {
public:
    static constexpr int maxTraces = 300; // of all members together

    // Starts at once, and calls done later, unless this object is destroyed before. Members that do not
    // answer add no samples.
    TraceSampler(ClusterSnapshot cluster, std::function<void(staleness::Samples)> done);

private:
    void fetchNext(const QString& member, QList<ClientTrace> listed);

    const ClusterSnapshot m_cluster;
    MemberClients m_members;
    qsizetype m_membersLeft = 0;
    staleness::Samples m_samples;
    std::function<void(staleness::Samples)> m_done;
};

} // namespace ringmaster::check
