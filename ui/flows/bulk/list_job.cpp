// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/list_job.h"

#include "nodecore/protocol/index_budget.h"

namespace ringmaster {

namespace {

constexpr qint64 mostListedBytes = 128 * 1024 * 1024; // of the names

} // namespace

ListJob::ListJob(QList<QUrl> nodes, QByteArray prefix, QObject* parent)
    : KeyJob(parent)
    , m_nodes(std::move(nodes))
    , m_search({.prefix = std::move(prefix)})
{
    m_search.beginWithIndex(KeyOrder::Ascending, indexBudget(m_search.prefix()));
    connect(&m_search, &KeySearch::found, this, &ListJob::take);
    connect(&m_search, &KeySearch::ended, this, &ListJob::conclude);
}

void ListJob::cancel()
{
    m_search.pause();
    m_report.isCancelled = true;
    end();
}

void ListJob::take(const QList<QByteArray>& keys)
{
    for (const QByteArray& key : keys)
        m_keys.insert(key);
    m_report.done = m_keys.size();
    m_report.share = m_search.share();
    Q_EMIT progressed();
    if (m_keys.bytes() > mostListedBytes) {
        m_search.pause();
        m_report.problem =
            tr("These are too many keys for the window. Choose a longer prefix, or use ringctl.");
        end();
    }
}

void ListJob::conclude()
{
    const bool hasFailed = m_search.state() == KeySearch::State::Failed;
    if (hasFailed)
        m_report.problem = m_search.error().message;
    end();
    if (!hasFailed && m_report.problem.isEmpty())
        Q_EMIT listed(ChosenKeys(std::move(m_keys)));
}

} // namespace ringmaster
