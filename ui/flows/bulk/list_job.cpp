// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/list_job.h"

namespace ringmaster {

namespace {

constexpr int keysListedAtOnce = 1000;

} // namespace

ListJob::ListJob(const QList<QUrl>& nodes, QByteArray prefix, QObject* parent)
    : KeyJob(parent)
    , m_client(nodes)
    , m_prefix(std::move(prefix))
{}

void ListJob::cancel()
{
    m_report.isCancelled = true;
    end();
}

void ListJob::ask(const QString& cursor)
{
    m_client.keys(m_prefix, cursor, keysListedAtOnce, this,
                  [this](const ClientResult<ClientKeysPage>& page) { take(page); });
}

void ListJob::take(const ClientResult<ClientKeysPage>& page)
{
    if (m_report.isCancelled)
        return;
    if (!page || !m_keys.append(page->keys)) {
        m_report.problem = page ? tr("These are too many keys for the window. Choose a longer prefix, or use "
                                     "ringctl.")
                                : page.error().message;
        return end();
    }
    m_report.done = m_keys.size();
    m_report.share = static_cast<double>(page->nextSlot) / slotCount;
    Q_EMIT progressed();
    if (!page->nextCursor.isEmpty())
        return ask(page->nextCursor);
    end();
    Q_EMIT listed(ChosenKeys(std::move(m_keys)));
}

} // namespace ringmaster
