// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/key_remover.h"

#include "nodecore/admin/bulk/write_name.h"

#include <QDateTime>

namespace ringmaster {

KeyRemover::KeyRemover(const QList<QUrl>& nodes, Retries& retries, Writes writes)
    : m_retries(retries)
    , m_writes(writes)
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
    if (job->todo.context && m_writes == Writes::Real)
        return remove(job);
    m_keys.get(*Key::fromBytes(job->todo.key), [this, job](const ClientResult<ClientValue>& found) {
        if (!found)
            return retryOrFail(job, found.error());
        // Another client may have deleted the key already.
        job->wasAbsent = found->siblings.isEmpty() && !job->hasSentDelete;
        if (found->siblings.isEmpty() || m_writes == Writes::None)
            return finishRemoved(job);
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
        if (!m_retries.isCancelled() && !job->values.isEmpty())
            Q_EMIT aboutToRemove({job->todo.key, job->values});
        if (!m_retries.isCancelled())
            return remove(job);
        --m_pending;
        Q_EMIT keySpared();
    });
}

void KeyRemover::remove(const JobPtr& job)
{
    job->hasSentDelete = true;
    m_keys.remove(*Key::fromBytes(job->todo.key), *job->todo.context, job->name,
                  [this, job](const ClientResult<ClientValue>& removed) {
                      if (!removed && job->hasMergingValue && removed.error().word == ErrorWord::Conflict)
                          return removeWhole(job);
                      if (!removed && removed.error().word == ErrorWord::PreconditionFailed)
                          return failUnlessAbsent(job, removed.error());
                      if (!removed)
                          return retryOrFail(job, removed.error());
                      if (!std::exchange(job->hasMore, false))
                          return finishRemoved(job);
                      job->todo.context.reset();
                      job->name.clear();
                      attempt(job);
                  });
}

// A strict key refuses the retry of a delete that has taken effect.
void KeyRemover::failUnlessAbsent(const JobPtr& job, const ClientError& refusal)
{
    m_keys.get(*Key::fromBytes(job->todo.key), [this, job, refusal](const ClientResult<ClientValue>& found) {
        if (found && found->siblings.isEmpty())
            return finishRemoved(job);
        retryOrFail(job, found ? refusal : found.error());
    });
}

void KeyRemover::removeWhole(const JobPtr& job)
{
    // A delete with a context can be undone, so an overwrite is the last resort.
    constexpr int mostConflicts = 3;
    if (++job->conflicts < mostConflicts) {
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

void KeyRemover::finishRemoved(const JobPtr& job)
{
    --m_pending;
    Q_EMIT keyRemoved(job->todo.key, job->wasAbsent);
}

void KeyRemover::retryOrFail(const JobPtr& job, const ClientError& error)
{
    if (job->name.isEmpty())
        job->name = newWriteName();
    const auto fail = [this, job, error] {
        --m_pending;
        Q_EMIT keyFailed(job->todo.key, error);
    };
    m_retries.after(error, job->backoff, {.repeat = [this, job] { attempt(job); }, .giveUp = fail});
}

} // namespace ringmaster
