// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/doubled_records.h"

#include "nodecore/admin/bulk/stored_record.h"

namespace ringmaster {

namespace {

constexpr int mostAtWork = 32;
constexpr std::chrono::milliseconds pauseBetweenTries{500};
constexpr int readTimeoutMs = 2000;
// The second copy of a sole value does no harm, so it is not worth a long wait.
constexpr std::chrono::milliseconds patienceForSoleValue{10000};

} // namespace

DoubledRecords::DoubledRecords(const QList<QUrl>& nodes, ClientOptions writing,
                               std::chrono::milliseconds patience, QObject* parent)
    : QObject(parent)
    , m_client(nodes)
    , m_writing(std::move(writing))
    , m_patience(patience)
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(pauseBetweenTries);
    connect(&m_pause, &QTimer::timeout, this, &DoubledRecords::beginWaiting);
}

void DoubledRecords::merge(const Record& record, std::function<void()> done)
{
    const auto job = std::make_shared<Job>();
    job->record = record;
    job->done = std::move(done);
    job->clock.start();
    m_waiting.push_back(job);
    if (!m_pause.isActive())
        m_pause.start(0); // not at once: done must not run before this function has returned
}

bool DoubledRecords::isOverdue(const Job& job) const
{
    const auto patience =
        job.record.values.size() > 1 ? m_patience : std::min(m_patience, patienceForSoleValue);
    return job.clock.elapsed() >= patience.count();
}

void DoubledRecords::beginWaiting()
{
    while (m_isAwaiting && !m_waiting.empty() && isOverdue(*m_waiting.front())) {
        const JobPtr late = m_waiting.front();
        m_waiting.pop_front();
        m_uncertain += late->record.values.size() > 1 ? 1 : 0;
        late->done();
    }
    while (!m_waiting.empty() && m_atWork < (m_isAwaiting ? 1 : mostAtWork)) {
        const JobPtr next = m_waiting.front();
        m_waiting.pop_front();
        ++m_atWork;
        read(next);
    }
}

void DoubledRecords::read(const JobPtr& job)
{
    ClientOptions options;
    options.timeoutMs = readTimeoutMs;
    options.quorum = m_replicas;
    options.primaryQuorum = m_replicas;
    m_client.get(*Key::fromBytes(job->record.key), options, this,
                 [this, job, asked = m_replicas](const ClientResult<ClientValue>& value) {
                     if (value)
                         wasRead(job, *value, asked);
                     else
                         postpone(job);
                 });
}

void DoubledRecords::wasRead(const JobPtr& job, const ClientValue& value, int asked)
{
    if (value.quorum.n > asked) {
        m_replicas = value.quorum.n;
        return read(job);
    }
    m_isAwaiting = false;
    const qsizetype values = job->record.values.size();
    const bool isAmiss =
        value.siblings.size() > values || (job->mayLackValues && value.siblings.size() < values);
    if (!isAmiss || value.siblingsLeft > 0 || !showsOnlyValuesOf(value, job->record))
        return finish(job);
    job->mayLackValues = true;
    rewrite(job, values, value.context);
}

// The first write has a condition, because another client may have deleted the key since the read. The record
// lists its latest value first.
void DoubledRecords::rewrite(const JobPtr& job, qsizetype left, const QByteArray& ringContext)
{
    if (left == 0)
        return read(job); // another copy may have come to light
    ClientOptions options = m_writing;
    options.ifUnchanged = left == job->record.values.size();
    m_client.put(*Key::fromBytes(job->record.key), job->record.wholeFromNow(left - 1), ringContext, options,
                 this, [this, job, left](const ClientResult<ClientValue>& written) {
                     if (written)
                         rewrite(job, left - 1, {});
                     else
                         postpone(job); // it may have been written, or the key has changed: look again
                 });
}

void DoubledRecords::postpone(const JobPtr& job)
{
    --m_atWork;
    m_isAwaiting = true;
    m_waiting.push_front(job);
    m_pause.start(pauseBetweenTries);
}

void DoubledRecords::finish(const JobPtr& job)
{
    --m_atWork;
    job->done();
    if (!m_pause.isActive())
        beginWaiting();
}

} // namespace ringmaster
