// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/importer.h"

#include "nodecore/admin/bulk/merging_record.h"
#include "nodecore/admin/bulk/stored_record.h"
#include "nodecore/admin/bulk/strict_record.h"
#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/client/old_cluster.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/crdt/value.h"
#include "nodecore/engine/version/kinds.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/strict_prefixes_json.h"

#include <QTimer>

#include <algorithm>
#include <numeric>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// With R + W <= N, a read may miss the write before it, which would then stay as a sibling. But another
// client may also have replaced that write, so the read is repeated only for about half a second.
constexpr std::chrono::milliseconds pauseAfterStaleRead{2};
constexpr int mostStaleReads = 8;

qint64 bytesOf(const Record& record)
{
    return std::accumulate(record.values.begin(), record.values.end(), qint64{0},
                           [](qint64 sum, const QByteArray& value) { return sum + value.size(); });
}

// The value was either replaced by a client that had read it, or never stored. Nobody can tell which, so the
// record does not count as written.
ClientError changedMeanwhile()
{
    ClientError error;
    error.status = httpStatusOf(ErrorWord::PreconditionFailed);
    error.word = ErrorWord::PreconditionFailed;
    error.mayExist = true;
    error.message =
        u"The write got no answer, and the key has changed since. The value was not written again, "
        "because another client may have replaced or deleted it."_s;
    return error;
}

ClientError notConfirmed()
{
    ClientError error;
    error.word = ErrorWord::NoAnswer;
    error.mayExist = true;
    error.message = u"The node did not confirm the write, which may still have been carried out."_s;
    return error;
}

// The error of the last attempt knows nothing of the earlier ones, and may say that nothing was written.
ClientError afterEarlierWrites(ClientError error)
{
    if (!std::exchange(error.mayExist, true))
        error.message =
            u"An earlier write of this record may be stored. The last attempt: "_s + error.message;
    return error;
}

} // namespace

Importer::Importer(const QList<QUrl>& nodes, ImportOptions options, Retries& retries)
    : m_options(options)
    , m_retries(retries)
    , m_name(newWriteName())
    , m_cluster(nodes)
    , m_keys(nodes, {}, optionsWithoutSiblings())
    , m_doubled(nodes, optionsWithoutSiblings(), retries.patience())
    , m_bulk(nodes, {.onConflict = options.onConflict, .returnsPresent = options.skipsEqual},
             [this](const BulkLoader::Chunk& chunk) { bulkEnded(chunk); })
{
    if (options.onConflict == OnConflict::Sibling)
        askForPrefixes();
}

// A node without the route has no strict keys. A user with only grants may not ask.
void Importer::askForPrefixes()
{
    m_awaitingAnswer.emplace();
    m_cluster.json(route::strict, this, [this](const ClientResult<QJsonObject>& answer) {
        JsonReader reader(answer.value_or(QJsonObject()), JsonSource::Answer);
        const StrictPrefixes prefixes = strictPrefixesIn(reader);
        if (answer ? !reader.failed() : answer.error().status == httpStatusOf(ErrorWord::Absent))
            m_strict = prefixes;
        beginAwaiting();
    });
}

void Importer::askForProtocol(const Record& first)
{
    m_awaitingAnswer.emplace().append(first);
    m_cluster.json(route::versions, this, [this](const ClientResult<QJsonObject>& answer) {
        m_keepsTypes = checkProtocolInUse(answer.value_or(QJsonObject()));
        beginAwaiting();
    });
}

void Importer::beginAwaiting()
{
    const QList<Record> records = *std::exchange(m_awaitingAnswer, std::nullopt);
    for (const Record& record : records)
        begin(record);
}

// The answer to a read says whether the key is strict. A record with two types is refused after the read,
// unless its key is skipped.
bool Importer::isReadFirst(const Record& record) const
{
    if (m_options.writes == Writes::None)
        return m_limits.problem.isEmpty() &&
               (m_options.onConflict != OnConflict::Replace || m_options.skipsEqual || record.isStrict);
    const auto merges = [](const QByteArray& type) { return crdt::typeOfContent(type).has_value(); };
    const bool mayMoveExpiry = !record.ttls.isEmpty() && std::ranges::any_of(record.contentTypes, merges);
    return m_options.onConflict != OnConflict::Sibling || record.isStrict || mayMoveExpiry || !m_strict ||
           m_strict->covers(record.key) || !checkHasOneType(record);
}

void Importer::add(Record record)
{
    record.noteStartOfTtls();
    ++m_pending;
    m_pendingBytes += bytesOf(record);
    const quint64 ofKey = checksumOf(record.key);
    const auto running = m_inFlight.find(ofKey);
    if (running != m_inFlight.end())
        return running->append(record);
    m_inFlight.emplace(ofKey);
    begin(record);
}

void Importer::begin(const Record& record)
{
    if (m_awaitingAnswer)
        return m_awaitingAnswer->append(record);
    if (!record.contentTypes.isEmpty() && !m_keepsTypes)
        return askForProtocol(record);
    if (!record.contentTypes.isEmpty() && !*m_keepsTypes)
        return QTimer::singleShot(0, this, [this, job = jobFor(record), why = m_keepsTypes->error()] {
            fail(job, refusalOf(why));
        });
    // The BulkLoader does not learn whether a key is strict.
    const bool needsKind =
        m_options.onConflict == OnConflict::Sibling ? isReadFirst(record) : record.isStrict;
    const bool mayUseBulk = m_written + m_skipped >= m_options.bulkAfter && m_options.writes == Writes::Real;
    if (!mayUseBulk || needsKind || !m_bulk.tryAdd(record))
        attempt(jobFor(record));
}

Importer::JobPtr Importer::jobFor(const Record& record)
{
    auto job = std::make_shared<Job>();
    job->record = record;
    job->name = m_name + '-' + QByteArray::number(m_begun++);
    job->clock.start();
    constexpr int probes = 100;
    job->isProbe = m_options.writes == Writes::None && m_limits.problem.isEmpty() && m_begun <= probes;
    return job;
}

void Importer::bulkEnded(const BulkLoader::Chunk& chunk)
{
    using End = BulkLoader::Attempt::End;
    for (const auto& [record, end, context] : chunk) {
        if (end == End::Written || end == End::Skipped) {
            ++(end == End::Written ? m_written : m_skipped);
            release(record, end == End::Written);
            continue;
        }
        const JobPtr job = jobFor(record);
        job->context = context;
        if (end == End::MayBeStored) {
            job->isUnnamed = true;
            writeEnded(job, std::unexpected(notConfirmed()));
        } else {
            attempt(job);
        }
    }
    Q_EMIT recordDone();
}

void Importer::attempt(const JobPtr& job)
{
    if (!isReadFirst(job->record) && !job->isProbe)
        job->context = QByteArray();
    if (!job->context)
        readThenWrite(job);
    else if (!job->mayBeStored)
        writeNext(job);
    else if (job->next == 0)
        rewriteFirst(job);
    else
        lookForNext(job);
}

void Importer::readThenWrite(const JobPtr& job)
{
    m_keys.get(*Key::fromBytes(job->record.key), [this, job](const ClientResult<ClientValue>& found) {
        if (!found) {
            retryOrFail(job, found.error());
        } else if (job->follows && !showsValue(*found, *job->follows) && job->staleReads < mostStaleReads) {
            QTimer::singleShot(pauseAfterStaleRead * (1 << job->staleReads++), this,
                               [this, job] { readThenWrite(job); });
        } else {
            wasRead(job, *found);
        }
    });
}

void Importer::wasRead(const JobPtr& job, const ClientValue& found)
{
    const bool isEqual = m_options.skipsEqual &&
                         readsLike(found, job->record, std::chrono::milliseconds(job->clock.elapsed()));
    const bool isPresent = std::ranges::any_of(found.siblings, [](const ClientSibling& sibling) {
        return !sibling.deleted && !sibling.overwritten;
    });
    if (isEqual || (m_options.onConflict == OnConflict::Skip && isPresent)) {
        ++m_skipped;
        return finish(job);
    }
    if (const Result<void> hasOneType = checkHasOneType(job->record); !hasOneType)
        return fail(job, refusalOf(hasOneType.error()));
    const bool addsSibling = m_options.onConflict == OnConflict::Sibling;
    const KindTraits& kind = traitsOfKey(found.isStrict());
    if (!kind.hasSiblings) {
        if (const Result<void> fits = checkFitsStrictKey(job->record); !fits)
            return fail(job, refusalOf(fits.error()));
        if (addsSibling && !found.siblings.isEmpty())
            return fail(job, refusalOf(strictKeyTakesNoSibling()));
    }
    if (const Result<void> fits = checkFitsBeside(addsSibling ? found : ClientValue(), job->record); !fits)
        return fail(job, refusalOf(fits.error()));
    if (job->record.isStrict && !found.isStrict() && !m_options.acceptsOrdinary)
        return fail(job, refusalOf(keyIsNotStrict()));
    job->context = addsSibling && kind.hasSiblings ? QByteArray() : found.context;
    writeNext(job);
}

// The first write replaces what the key has; the others become its siblings.
void Importer::writeNext(const JobPtr& job)
{
    if (m_options.writes == Writes::None) {
        if (m_unchecked.empty())
            QTimer::singleShot(0, this, &Importer::checkDue);
        return m_unchecked.push_back(job);
    }
    const Key key = *Key::fromBytes(job->record.key);
    const auto done = std::bind_front(&Importer::writeEnded, this, job);
    job->isUnnamed = job->next == 0 && m_options.onConflict == OnConflict::Replace;
    if (job->isUnnamed)
        m_keys.overwrite(key, job->toWrite(), done);
    else if (job->next == 0 && m_options.onConflict == OnConflict::Skip)
        m_keys.putIfUnchanged(key, job->toWrite(), *job->context, job->nextId(), done);
    else
        m_keys.put(key, job->toWrite(), job->next == 0 ? *job->context : QByteArray(), job->nextId(), done);
}

void Importer::checkDue()
{
    for (const JobPtr& job : std::exchange(m_unchecked, {})) {
        if (const Result<void> fits = m_limits.check(job->record); !fits) {
            fail(job, refusalOf(fits.error()));
            continue;
        }
        ++m_written;
        Q_EMIT recordChecked(job->record);
        finish(job);
    }
}

// The coordinator may have forgotten the id, and another client may have read and deleted the value. "If
// absent" would not notice that, but the tombstone is a change of the key.
void Importer::rewriteFirst(const JobPtr& job)
{
    if (!job->record.ttls.isEmpty()) { // with less time left, it is another write
        job->name = m_name + '-' + QByteArray::number(m_begun++);
        job->isUnnamed = true;
    }
    m_keys.putIfUnchanged(*Key::fromBytes(job->record.key), job->toWrite(), *job->context, job->nextId(),
                          [this, job](const ClientResult<ClientValue>& written) {
                              if (!written && written.error().word == ErrorWord::PreconditionFailed)
                                  lookForNext(job);
                              else
                                  writeEnded(job, written);
                          });
}

// Reads the key to find out what became of a write without an answer. A further value of a record cannot be
// written with a condition: the condition's context would replace the earlier values.
void Importer::lookForNext(const JobPtr& job)
{
    m_keys.get(*Key::fromBytes(job->record.key), [this, job](const ClientResult<ClientValue>& found) {
        if (!found)
            retryOrFail(job, found.error());
        else if (job->next == 0 && found->context == *job->context)
            retryOrFail(job, notConfirmed()); // only a replica that this read has not asked has the change
        else if (job->isUnnamed)
            completeUnnamed(job, *found);
        else if (showsValue(*found, job->nextValue()))
            wrote(job);
        else if (job->next > 0 && showsOnlyValuesOf(*found, job->record))
            writeNext(job);
        else
            fail(job, changedMeanwhile());
    });
}

// A read may show a value that has missed its quorum, and without an id no retry completes that write. So a
// new write replaces it.
void Importer::completeUnnamed(const JobPtr& job, const ClientValue& found)
{
    if (!showsOnlyValuesOf(found, job->record))
        return fail(job, changedMeanwhile());
    job->context = found.context;
    job->name = m_name + '-' + QByteArray::number(m_begun++);
    retryOrFail(job, notConfirmed());
}

void Importer::writeEnded(const JobPtr& job, const ClientResult<ClientValue>& written)
{
    if (written)
        return wrote(job);
    if (m_options.onConflict == OnConflict::Skip && !job->mayBeStored &&
        written.error().word == ErrorWord::PreconditionFailed) {
        job->context.reset();
        return readThenWrite(job);
    }
    if (written.error().mayExist)
        job->mayBeStored = job->mayBeDoubled = true;
    retryOrFail(job, written.error());
}

void Importer::wrote(const JobPtr& job)
{
    job->mayBeStored = false;
    ++job->next;
    if (job->next < job->record.values.size())
        return writeNext(job);
    ++m_written;
    job->isWritten = true;
    if (job->mayBeDoubled)
        m_doubled.merge(job->record, [this, job] { finish(job); });
    else
        finish(job);
}

void Importer::retryOrFail(const JobPtr& job, const ClientError& error)
{
    // With OnConflict::Sibling, retrying a write that may exist could double its value.
    if (m_options.onConflict == OnConflict::Sibling && error.mayExist)
        return fail(job, error);
    m_retries.after(
        error, job->backoff,
        {.repeat = [this, job] { attempt(job); }, .giveUp = [this, job, error] { fail(job, error); }});
}

void Importer::fail(const JobPtr& job, const ClientError& error)
{
    ++m_failed;
    Q_EMIT recordFailed(job->record, job->mayBeStored || job->next > 0 ? afterEarlierWrites(error) : error);
    finish(job);
}

void Importer::finish(const JobPtr& job)
{
    release(job->record, job->isWritten);
    Q_EMIT recordDone();
}

void Importer::release(const Record& record, bool isWritten)
{
    --m_pending;
    m_pendingBytes -= bytesOf(record);
    const quint64 ofKey = checksumOf(record.key);
    QList<Record> waiting = m_inFlight.take(ofKey);
    if (!waiting.isEmpty()) {
        const Record next = waiting.takeFirst();
        m_inFlight.insert(ofKey, waiting);
        if (!isWritten || next.key != record.key || m_options.onConflict == OnConflict::Sibling)
            return begin(next);
        const JobPtr job = jobFor(next);
        job->follows = record.whole(0);
        attempt(job);
    }
}

} // namespace ringmaster
