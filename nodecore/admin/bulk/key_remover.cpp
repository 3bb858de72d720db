// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/key_remover.h"

#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/admin/bulk/write_options.h"

#include <QDateTime>
#include <QTimer>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds pauseBetweenDeletes{1000};

} // namespace

KeyRemover::KeyRemover(const QList<QUrl>& nodes, QObject* parent)
    : QObject(parent)
    , m_keys(nodes, {}, optionsWithoutSiblings())
    , m_client(nodes)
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
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        for (const ClientSibling& sibling : found->siblings) {
            job->hasMergingValue |= sibling.crdtType().has_value();
            if (!sibling.deleted)
                job->values.append({sibling.dot,
                                    sibling.ttl.count() == 0 ? 0 : nowMs + sibling.ttl.count() * 1000,
                                    sibling.crdtType() ? digestOfRemoved(sibling.value) : QString()});
        }
        job->hasMore = found->siblingsLeft > 0;
        remove(job);
    });
}

void KeyRemover::remove(const JobPtr& job)
{
    m_keys.remove(*Key::fromBytes(job->todo.key), *job->todo.context, job->name,
                  [this, job](const ClientResult<ClientValue>& removed) {
                      if (!removed && job->hasMergingValue && removed.error().word == ErrorWord::Conflict)
                          return removeWhole(job);
                      if (!removed)
                          return retryOrFail(job, removed.error());
                      if (!std::exchange(job->hasMore, false))
                          return finishRemoved(job);
                      job->todo.context.reset();
                      job->name.clear();
                      attempt(job);
                  });
}

void KeyRemover::removeWhole(const JobPtr& job)
{
    // A delete with a context can be undone, so an overwrite is the last resort.
    if (++job->tries < maxTries) {
        job->values.clear();
        job->todo.context.reset();
        job->name.clear();
        return attempt(job);
    }
    ClientOptions options = optionsWithoutSiblings();
    options.overwrites = true;
    m_client.remove(*Key::fromBytes(job->todo.key), {}, options, this,
                    [this, job](const ClientResult<ClientValue>& removed) {
                        if (removed)
                            finishRemoved(job);
                        else
                            retryOrFail(job, removed.error());
                    });
}

void KeyRemover::end(const JobPtr& job)
{
    --m_pending;
    if (!job->values.isEmpty())
        Q_EMIT valuesRemoved({job->todo.key, job->values});
}

void KeyRemover::finishRemoved(const JobPtr& job)
{
    end(job);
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
    end(job);
    Q_EMIT keyFailed(job->todo.key, error);
}

} // namespace ringmaster
