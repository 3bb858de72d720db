// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/doubled_records.h"

#include "nodecore/admin/bulk/stored_record.h"

namespace ringmaster {

namespace {

constexpr int mostAtWork = 32;
constexpr std::chrono::milliseconds pauseBetweenTries{500};
constexpr int readTimeoutMs = 2000;

// True if the key has more siblings than the record has values, and all of them are the record's.
bool isDoubled(const ClientValue& stored, const Record& record)
{
    return stored.siblings.size() > record.values.size() && stored.siblingsLeft == 0 &&
           showsOnlyValuesOf(stored, record);
}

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

void DoubledRecords::beginWaiting()
{
    while (m_isAwaiting && !m_waiting.empty() && m_waiting.front()->clock.elapsed() >= m_patience.count()) {
        const JobPtr late = m_waiting.front();
        m_waiting.pop_front();
        ++m_uncertain;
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
    if (!isDoubled(value, job->record))
        return finish(job);
    if (job->record.values.size() == 1)
        return writeOnce(job, value.context);
    ++m_uncertain;
    finish(job);
}

// Conditional, because another client may have deleted the value since the read.
void DoubledRecords::writeOnce(const JobPtr& job, const QByteArray& ringContext)
{
    ClientOptions options = m_writing;
    options.ifUnchanged = true;
    m_client.put(*Key::fromBytes(job->record.key), job->record.whole(0), ringContext, options, this,
                 [this, job](const ClientResult<ClientValue>& written) {
                     if (written)
                         read(job); // another copy may have come to light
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
