// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/batch/key_batcher.h"

#include "nodecore/client/access/access_calls.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr size_t firstEntries = 64;
constexpr size_t leastEntries = 8;
constexpr size_t mostEntries = 500;
constexpr qsizetype firstBytes = 256 * 1024;
constexpr qsizetype leastBytes = 4 * 1024;
constexpr qsizetype largeEntry = 32 * 1024;
constexpr int mostInFlight = 8;
// Batches that are not full wait while this many are in flight: otherwise they would become smaller and
// smaller.
constexpr int fewInFlight = 3;
// Much less than a node's timeout.
constexpr std::chrono::milliseconds quickAnswer{500};
constexpr std::chrono::milliseconds slowAnswer{1500};

qsizetype bytesOf(const ClientBatchEntry& entry)
{
    return entry.key.bytes().size() + entry.value.bytes.size() + entry.value.contentType.size() +
           entry.ringContext.size();
}

// True if the node has refused the batch as such and carried out no entry. A node that has refused the client
// would refuse each entry again, and count each as another guess of the password.
bool isWorthSendingSingly(const ClientError& error)
{
    const bool isAboutClient = lacksRights(error) || error.word == ErrorWord::TooManyAttempts;
    return error.status >= 400 && error.status < 500 && !isAboutClient;
}

} // namespace

KeyBatcher::KeyBatcher(const QList<QUrl>& nodes, ClientOptions reading, ClientOptions writing,
                       QObject* parent)
    : QObject(parent)
    , m_reading(std::move(reading))
    , m_writing(std::move(writing))
    , m_full(firstEntries)
    , m_bytes(firstBytes)
{
    QList<QUrl> order = nodes;
    do {
        m_nodes.push_back(std::make_unique<NodeClient>(order));
        if (!order.isEmpty())
            order.append(order.takeFirst());
    } while (m_nodes.size() < static_cast<size_t>(nodes.size()));
    m_endOfTurn.setSingleShot(true);
    connect(&m_endOfTurn, &QTimer::timeout, this, &KeyBatcher::sendWaiting);
}

KeyBatcher::~KeyBatcher() = default;

void KeyBatcher::get(const Key& key, ClientCallback<ClientValue> done)
{
    add(m_reads, {.op = RequestTrace::Kind::Get, .key = key}, std::move(done));
}

void KeyBatcher::put(const Key& key, const WholeValue& value, const QByteArray& ringContext,
                     const QByteArray& idempotencyId, ClientCallback<ClientValue> done)
{
    add(m_writes,
        {.op = RequestTrace::Kind::Put,
         .key = key,
         .value = value,
         .ringContext = ringContext,
         .idempotencyId = idempotencyId},
        std::move(done));
}

void KeyBatcher::putIfUnchanged(const Key& key, const WholeValue& value, const QByteArray& ringContext,
                                const QByteArray& idempotencyId, ClientCallback<ClientValue> done)
{
    add(m_writes,
        {.op = RequestTrace::Kind::Put,
         .key = key,
         .value = value,
         .ringContext = ringContext,
         .idempotencyId = idempotencyId,
         .ifUnchanged = true},
        std::move(done));
}

void KeyBatcher::overwrite(const Key& key, const WholeValue& value, ClientCallback<ClientValue> done)
{
    add(m_writes, {.op = RequestTrace::Kind::Put, .key = key, .value = value, .overwrites = true},
        std::move(done));
}

void KeyBatcher::remove(const Key& key, const QByteArray& ringContext, const QByteArray& idempotencyId,
                        ClientCallback<ClientValue> done)
{
    add(m_writes,
        {.op = RequestTrace::Kind::Delete,
         .key = key,
         .ringContext = ringContext,
         .idempotencyId = idempotencyId},
        std::move(done));
}

void KeyBatcher::add(std::deque<Call>& to, ClientBatchEntry entry, Done done)
{
    if (bytesOf(entry) > largeEntry)
        return sendSingly(entry, std::move(done));
    to.push_back({std::move(entry), std::move(done)});
    if (!m_endOfTurn.isActive())
        m_endOfTurn.start(0);
}

void KeyBatcher::sendWaiting()
{
    for (std::deque<Call>* waiting : {&m_writes, &m_reads}) {
        while (mayBeSent(*waiting))
            sendSome(*waiting);
    }
}

bool KeyBatcher::mayBeSent(const std::deque<Call>& waiting) const
{
    return !waiting.empty() && m_inFlight < (waiting.size() >= m_full ? mostInFlight : fewInFlight);
}

void KeyBatcher::sendSome(std::deque<Call>& waiting)
{
    const auto batch = std::make_shared<Batch>();
    qsizetype bytes = 0;
    while (!waiting.empty() && batch->done.size() < m_full && bytes < m_bytes) {
        bytes += bytesOf(waiting.front().entry);
        batch->entries.append(std::move(waiting.front().entry));
        batch->done.push_back(std::move(waiting.front().done));
        waiting.pop_front();
    }
    if (batch->entries.size() == 1)
        return sendSingly(batch->entries.first(), std::move(batch->done.front()));
    ++m_inFlight;
    batch->clock.start();
    const bool isRead = batch->entries.first().op == RequestTrace::Kind::Get;
    nextNode().batch(batch->entries, isRead ? m_reading : m_writing, this,
                     [this, batch](const ClientResult<Results>& results) {
                         --m_inFlight;
                         adaptSize(results, std::chrono::milliseconds(batch->clock.elapsed()));
                         answered(*batch, results);
                         if (!m_endOfTurn.isActive())
                             m_endOfTurn.start(0);
                     });
}

void KeyBatcher::adaptSize(const ClientResult<Results>& results, std::chrono::milliseconds took)
{
    if (!results && results.error().status == httpStatusOf(ErrorWord::TooLarge))
        m_bytes = std::max(m_bytes / 2, leastBytes);
    if (results && took < quickAnswer)
        m_full = std::min(2 * m_full, mostEntries);
    else if (took > slowAnswer)
        m_full = std::max(m_full / 2, leastEntries);
}

void KeyBatcher::answered(Batch& batch, const ClientResult<Results>& results)
{
    for (qsizetype i = 0; i < batch.entries.size(); ++i) {
        const ClientBatchEntry& entry = batch.entries.at(i);
        Done& done = batch.done[static_cast<size_t>(i)];
        // The answer had no room for this value.
        const bool isLeftOut = results && !results->at(i) && entry.op == RequestTrace::Kind::Get &&
                               results->at(i).error().word == ErrorWord::TooLarge;
        if (isLeftOut || (!results && isWorthSendingSingly(results.error())))
            sendSingly(entry, std::move(done));
        else if (results)
            done(results->at(i));
        else
            done(std::unexpected(results.error()));
    }
}

void KeyBatcher::sendSingly(const ClientBatchEntry& entry, Done done)
{
    if (entry.op == RequestTrace::Kind::Get)
        return nextNode().get(entry.key, m_reading, this, std::move(done));
    ClientOptions options = m_writing;
    options.idempotencyId = entry.idempotencyId;
    options.ifUnchanged = entry.ifUnchanged;
    options.overwrites = entry.overwrites;
    if (entry.op == RequestTrace::Kind::Delete)
        return nextNode().remove(entry.key, entry.ringContext, options, this, std::move(done));
    nextNode().put(entry.key, entry.value, entry.ringContext, options, this, std::move(done));
}

NodeClient& KeyBatcher::nextNode()
{
    return *m_nodes.at(m_nextNode++ % m_nodes.size());
}

} // namespace ringmaster
