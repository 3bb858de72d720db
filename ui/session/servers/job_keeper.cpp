// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/servers/job_keeper.h"

#include "ui/session/cluster_source.h"
#include "ui/session/servers/server_facts.h"

namespace ringmaster {

JobKeeper::JobKeeper(ClusterSource& source)
    : m_source(source)
{}

void JobKeeper::start(std::unique_ptr<JobRun> run)
{
    m_run = std::move(run);
    m_kind = m_run->request().kind;
    const ServerFacts* facts = m_source.serverFacts();
    if (m_kind == JobKind::Continue && facts != nullptr && facts->record.unfinished)
        m_kind = facts->record.unfinished->kind;
    m_state = m_run->state();
    connect(m_run.get(), &JobRun::changed, this, &JobKeeper::follow);
    m_run->start();
    Q_EMIT started();
    follow();
}

void JobKeeper::pause()
{
    if (isBusy())
        m_run->interrupt();
}

void JobKeeper::resume()
{
    if (isBusy())
        return;
    m_run->start();
    follow();
}

void JobKeeper::dismiss()
{
    if (isBusy())
        return;
    m_run.reset();
    Q_EMIT changed();
}

void JobKeeper::follow()
{
    const bool isNews = std::exchange(m_state, m_run->state()) != m_run->state();
    if (isNews)
        m_source.refreshServers();
    Q_EMIT changed();
    if (isNews && m_state == JobRun::State::Done)
        Q_EMIT succeeded(m_kind);
}

} // namespace ringmaster
