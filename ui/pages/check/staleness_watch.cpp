// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/check/staleness_watch.h"

#include "nodecore/lab/check/continuity.h"

namespace ringmaster {

using check::StalenessProbe;

StalenessWatch::StalenessWatch(const Session& session)
    : m_session(session)
{
    m_sampling.setInterval(std::chrono::seconds(5));
    connect(&m_sampling, &QTimer::timeout, this, &StalenessWatch::sample);
}

void StalenessWatch::setOn(bool isOn)
{
    if (!isOn)
        return m_sampling.stop();
    m_sampling.start();
    sample();
}

std::optional<staleness::Forecast> StalenessWatch::forecast(staleness::Quorums quorums) const
{
    return staleness::Forecast::make(m_samples, m_layout, quorums);
}

std::map<int, staleness::Measurement> StalenessWatch::measured(staleness::Quorums quorums) const
{
    const auto found = m_measured.find(quorums);
    return found == m_measured.end() ? std::map<int, staleness::Measurement>() : found->second;
}

void StalenessWatch::sample()
{
    const ClusterSnapshot& cluster = m_session.facts().snapshot;
    if (m_isSampling || isMeasuring() || hasMeasurements() || !check::whyNoForecast(cluster).isEmpty())
        return;
    m_isSampling = true;
    m_sampler = std::make_unique<check::TraceSampler>(cluster, [this, cluster](staleness::Samples samples) {
        m_isSampling = false;
        m_layout = check::layoutOf(cluster);
        m_samples = std::move(samples);
        Q_EMIT samplesChanged();
    });
}

void StalenessWatch::measure(const check::ProbeSpec& spec)
{
    const ClusterSnapshot& cluster = m_session.facts().snapshot;
    if (isMeasuring() || !check::whyNoForecast(cluster).isEmpty() ||
        std::max(spec.quorums.read, spec.quorums.write) > check::replicasIn(cluster))
        return;
    m_sampler.reset();
    m_isSampling = false;
    m_probe = new StalenessProbe(cluster, spec, this);
    // Not after each trial: painting delays the probe's reads, and so makes them fresher.
    auto* progress = new QTimer(m_probe);
    connect(progress, &QTimer::timeout, this, &StalenessWatch::noteProgress);
    progress->start(std::chrono::milliseconds(500));
    connect(m_probe, &StalenessProbe::finished, this, [this, cluster] {
        m_layout = check::layoutOf(cluster);
        finishMeasuring();
    });
    Q_EMIT measuredChanged();
}

void StalenessWatch::noteProgress()
{
    if (!m_probe || m_probe->measurement().reads == 0)
        return;
    m_measured[m_probe->spec().quorums][m_probe->spec().waitMs] = m_probe->measurement();
    Q_EMIT measuredChanged();
}

void StalenessWatch::finishMeasuring()
{
    noteProgress();
    StalenessProbe* probe = std::exchange(m_probe, nullptr);
    probe->deleteLater();
    m_samples = probe->samples();
    if (probe->mayHaveLeftKeys()) {
        Q_EMIT keysLeft();
        Q_EMIT failed(tr("The measurement may have left keys that begin with %1.")
                          .arg(QString::fromLatin1(probe->prefix())));
    } else if (!probe->problem().isEmpty()) {
        Q_EMIT failed(tr("The measurement has ended early. %1").arg(probe->problem()));
    }
    Q_EMIT samplesChanged();
    Q_EMIT measuredChanged();
}

void StalenessWatch::stopMeasuring()
{
    if (m_probe)
        m_probe->stop();
}

void StalenessWatch::forgetMeasurements()
{
    m_measured.clear();
    Q_EMIT measuredChanged();
    sample();
}

} // namespace ringmaster
