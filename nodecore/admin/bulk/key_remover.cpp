// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/key_remover.h"

#include "nodecore/admin/bulk/write_name.h"

#include <QTimer>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds pauseBetweenDeletes{1000};

ClientOptions withoutSiblings()
{
    ClientOptions options;
    options.returnSiblings = false;
    return options;
}

} // namespace

KeyRemover::KeyRemover(const QList<QUrl>& nodes, QObject* parent)
    : QObject(parent)
    , m_keys(nodes, {}, withoutSiblings())
{}

void KeyRemover::add(const KeyToRemove& key)
{
    ++m_pending;
    auto job = std::make_shared<Job>();
    job->todo = key;
    attempt(job);
}

void KeyRemover::attempt(const JobPtr& job)
{
    if (job->todo.context)
        return remove(job);
    m_keys.get(*Key::fromBytes(job->todo.key), [this, job](const ClientResult<ClientValue>& found) {
        if (!found)
            return retryOrFail(job, found.error());
        if (found->siblings.isEmpty())
            return finishRemoved(job); // already deleted by another client
        job->todo.context = found->context;
        job->hasMore = found->siblingsLeft > 0;
        remove(job);
    });
}

void KeyRemover::remove(const JobPtr& job)
{
    m_keys.remove(*Key::fromBytes(job->todo.key), *job->todo.context, job->name,
                  [this, job](const ClientResult<ClientValue>& removed) {
                      if (!removed)
                          return retryOrFail(job, removed.error());
                      if (!std::exchange(job->hasMore, false))
                          return finishRemoved(job);
                      job->todo.context.reset();
                      job->name.clear();
                      attempt(job);
                  });
}

void KeyRemover::finishRemoved(const JobPtr& job)
{
    --m_pending;
    ++m_removed;
    Q_EMIT keyRemoved(job->todo.key);
}

void KeyRemover::retryOrFail(const JobPtr& job, const ClientError& error)
{
    if (++job->tries < maxTries) {
        if (job->name.isEmpty())
            job->name = newWriteName();
        QTimer::singleShot(pauseBetweenDeletes, this, [this, job] { attempt(job); });
        return;
    }
    --m_pending;
    Q_EMIT keyFailed(job->todo.key, error);
}

} // namespace ringmaster
