// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/remote_source.h"

#include "ui/session/access/cluster_access.h"

namespace ringmaster {

RemoteSource::RemoteSource(QUrl seed, const QList<QUrl>& others, QObject* parent)
    : ClusterSource(parent)
    , m_seed(std::move(seed))
    , m_survey({m_seed})
    , m_client({m_seed})
    , m_port(m_client)
{
    m_survey.setRemembered(others);
    connect(&m_survey, &LiveSurvey::eventReceived, this, &ClusterSource::eventReceived);
    connect(&m_survey, &LiveSurvey::changed, this, [this](const ClusterSnapshot& snapshot) {
        noteNewSnapshot();
        m_snapshot = snapshot;
        m_everConnected = m_everConnected || snapshot.connected;
        m_client.setNodes(m_survey.nodeUrls());
        Q_EMIT changed();
    });
    if (usesTls(m_seed)) {
        m_access = std::make_unique<ClusterAccess>(m_seed);
        m_access->setNodes(others);
        connect(m_access.get(), &ClusterAccess::changed, this, &RemoteSource::followAccess);
        connect(&m_survey, &LiveSurvey::addressesChanged, m_access.get(), &ClusterAccess::setNodes);
    }
}

RemoteSource::~RemoteSource() = default;

void RemoteSource::followAccess()
{
    const bool wasSignedIn = std::exchange(m_isSignedIn, m_access->state() == ClusterAccess::State::SignedIn);
    if (m_isSignedIn && !wasSignedIn)
        m_survey.start();
    else if (m_access->state() == ClusterAccess::State::Asking)
        m_survey.stop(tr("You are not signed in."));
    Q_EMIT changed();
}

QString RemoteSource::problem() const
{
    return m_access && !m_isSignedIn ? m_access->problem() : m_snapshot.problem;
}

void RemoteSource::start()
{
    if (m_access)
        m_access->start();
    else
        m_survey.start();
}

} // namespace ringmaster
