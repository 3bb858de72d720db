// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/staleness_probe.h"

#include "nodecore/lab/check/continuity.h"

#include <QTimer>

namespace ringmaster::check {

namespace {

constexpr int concurrentTrials = 8;

ClientOptions strictQuorum(int quorum)
{
    return {.quorum = quorum, .primaryQuorum = {}, .sloppy = false, .timeoutMs = {}};
}

// Returns the part of a read's time that its coordinator did not spend waiting for replicas.
double clientRoundTripMs(const ClientValue& read)
{
    double waited = 0;
    for (const ClientQuorum::Answer& answer : read.quorum.answered)
        waited = std::max(waited, answer.ms);
    return std::max(0.0, read.tookMs - waited);
}

} // namespace

StalenessProbe::StalenessProbe(const ClusterSnapshot& cluster, const ProbeSpec& spec, QObject* parent)
    : QObject(parent)
    , m_cluster(cluster)
    , m_spec(spec)
    , m_members(cluster.members)
{
    m_scratch.setNodes(reachableUrls(cluster));
    beginTrials();
}

// A trial begins with a read from all primaries. Its trace has the round trips that the forecast needs, and
// that reads with R=1 do not show.
void StalenessProbe::beginTrials()
{
    const QStringList nodes = ringMembers(m_cluster);
    while (!m_isStopping && m_begun < m_spec.trials && m_running < concurrentTrials) {
        const int number = m_begun++;
        ++m_running;
        const Trial trial{*Key::fromBytes(prefix() + QByteArray::number(number)),
                          nodes.at(number % nodes.size()),
                          nodes.at((number + number / nodes.size()) % nodes.size())};
        m_members.of(trial.reader)
            .get(trial.key, strictQuorum(replicasIn(m_cluster)), this,
                 onSuccess([this, trial](const ClientValue&) { write(trial); }));
    }
}

void StalenessProbe::write(const Trial& trial)
{
    const auto readLater = [this, trial](const ClientValue& written) {
        m_written.push_back({trial.key.bytes(), written.context});
        if (m_spec.waitMs == 0)
            return read(trial);
        QTimer::singleShot(m_spec.waitMs, Qt::PreciseTimer, this, [this, trial] { read(trial); });
    };
    m_members.of(trial.writer)
        .put(trial.key, {.bytes = "fresh"}, {}, strictQuorum(m_spec.quorums.write), this,
             onSuccess(readLater));
}

void StalenessProbe::read(const Trial& trial)
{
    const auto count = [this](const ClientValue& value) {
        ++m_measurement.reads;
        m_clientMs.push_back(clientRoundTripMs(value));
        m_measurement.fresh += !value.siblings.isEmpty();
        endTrial();
    };
    m_members.of(trial.reader).get(trial.key, strictQuorum(m_spec.quorums.read), this, onSuccess(count));
}

ClientCallback<ClientValue> StalenessProbe::onSuccess(std::function<void(const ClientValue&)> next)
{
    return [this, next = std::move(next)](const ClientResult<ClientValue>& result) {
        if (result)
            return next(*result);
        if (m_problem.isEmpty())
            m_problem = result.error().message;
        stop();
        endTrial();
    };
}

void StalenessProbe::endTrial()
{
    --m_running;
    Q_EMIT trialEnded();
    beginTrials();
    if (m_running > 0)
        return;
    m_sampler = std::make_unique<TraceSampler>(m_cluster, [this](staleness::Samples samples) {
        m_samples = std::move(samples);
        m_samples.clientMs = std::move(m_clientMs);
        removeKeys();
    });
}

void StalenessProbe::removeKeys()
{
    for (const KeyToRemove& key : m_written)
        m_scratch.remove(key);
    using Sweep = ScratchKeys::Sweep;
    m_scratch.finish(m_problem.isEmpty() ? Sweep::IfRemovalFailed : Sweep::Always, [this](bool isClean) {
        m_mayHaveLeftKeys = !isClean;
        Q_EMIT finished();
    });
}

} // namespace ringmaster::check
