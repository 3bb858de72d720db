// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/redis/redis_import_job.h"

#include "nodecore/protocol/redis_database.h"

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

Writes writesOf(const BulkOptions& options)
{
    return options.isDryRun ? Writes::None : Writes::Real;
}

} // namespace

RedisImportJob::RedisImportJob(const QList<QUrl>& nodes, RedisImport request, BulkOptions options)
    : BulkJob(nodes, options)
    , m_request(std::move(request))
    , m_connection(m_request.source, retries())
    , m_importer(nodes, {.onConflict = m_request.onConflict, .writes = writesOf(options), .skipsEqual = true},
                 retries())
    , m_remover(nodes, retries(),
                m_request.others == RedisImport::Others::AreDeleted ? writesOf(options) : Writes::None)
    , m_leftOutReader(nodes, retries(), Writes::None)
{
    connect(&m_connection, &RedisConnection::broke, this, &RedisImportJob::stopFor);
    connect(&m_connection, &RedisConnection::opened, this, &RedisImportJob::beginScan);
    connect(&m_importer, &Importer::recordDone, this, [this] {
        tally().done = m_importer.written();
        tally().skipped = m_importer.skipped();
        advance();
    });
    connect(&m_importer, &Importer::recordChecked, this,
            [this](const Record& record) { Q_EMIT keyDiffers(record.key); });
    connect(&m_importer, &Importer::recordFailed, this,
            [this](const Record& record, const ClientError& error) { keyFailed(record.key, error); });
    connect(&m_remover, &KeyRemover::keyFailed, this, &RedisImportJob::keyFailed);
    connect(&m_remover, &KeyRemover::keySpared, this, &RedisImportJob::advance);
    connect(&m_remover, &KeyRemover::keyRemoved, this, [this](const QByteArray& key, bool wasAbsent) {
        if (!wasAbsent) { // while a node is away, a listing also has deleted keys
            ++m_pruned;
            Q_EMIT keyPruned(key);
        }
        advance();
    });
    connect(&m_leftOutReader, &KeyRemover::keyRemoved, this, [this](const QByteArray& key, bool wasAbsent) {
        if (!wasAbsent) {
            ++m_outdated;
            Q_EMIT keyOutdated(key);
        }
        advance();
    });
    connect(&m_leftOutReader, &KeyRemover::keyFailed, this,
            [this, keepsGoing = options.keepsGoing](const QByteArray&, const ClientError& error) {
                isStopped() || keepsGoing ? advance() : stopFor(error);
            });
}

void RedisImportJob::open()
{
    m_limits = limits();
    if (m_request.others == RedisImport::Others::AreNamed)
        m_limits.rights.reset(); // a reader may compare
    m_importer.checkAgainst(m_limits);
    m_connection.open();
}

void RedisImportJob::beginScan(const RedisServerFacts& facts)
{
    constexpr qint64 usualMaxValueBytes = qint64{1} << 20;
    m_facts = facts;
    if (m_request.others == RedisImport::Others::AreDeleted && m_facts.isCutOffReplica)
        return stopFor(refusalOf(
            {ErrorCode::Conflict,
             u"The server is a replica that has lost its master, so pruning could delete newer keys. Import from the master."_s}));
    if (m_request.others == RedisImport::Others::AreDeleted && !m_facts.answersInfo)
        return stopFor(refusalOf(
            {ErrorCode::Conflict,
             u"The server does not answer INFO, so it may lack keys that it has evicted or not replicated. Allow INFO, or import without --prune."_s}));
    m_scan = std::make_unique<RedisScan>(
        m_connection,
        RedisScan::Options{.prefix = m_request.prefix,
                           .maxValueBytes = limits().maxValueBytes.value_or(usualMaxValueBytes),
                           .fieldsMayExpire = !m_facts.answersInfo ||
                                              m_facts.fieldTtls.value(m_request.source.database) > 0});
    connect(m_scan.get(), &RedisScan::ready, this, &RedisImportJob::advance);
    connect(m_scan.get(), &RedisScan::refused, this, [this](const QString& why) {
        stopFor(refusalOf(
            {ErrorCode::Internal, u"Cannot list the keys of %1. %2"_s.arg(m_request.source.text(), why)}));
    });
    m_scan->begin();
}

bool RedisImportJob::beginMore()
{
    if (!m_scan || copyMore(*m_scan) || !hasCheckedEvictions())
        return true;
    return m_request.others != RedisImport::Others::Stay && (!m_importer.isIdle() || pruneMore());
}

bool RedisImportJob::hasCheckedEvictions()
{
    if (!std::exchange(m_hasAskedEvictions, true))
        m_connection.ask({"INFO", "STATS"}, [this](const RedisReply& info) {
            m_evicted =
                std::max<qint64>(RedisServerFacts::from(info.first()).evictedKeys - m_facts.evictedKeys, 0);
            advance();
        });
    return m_evicted.has_value();
}

bool RedisImportJob::copyMore(RedisScan& scan)
{
    while (!isStopped() && m_importer.hasRoom() && m_leftOutReader.hasRoom()) {
        std::optional<RedisScan::Item> item = scan.next();
        if (!item)
            break;
        ++m_taken;
        copy(*std::move(item));
    }
    return !scan.atEnd();
}

// Returns an empty text if the cluster takes the record.
QString RedisImportJob::refusalOfRecord(const Record& record) const
{
    if (!Key::fromBytes(record.key))
        return u"A name has 1 to %1 bytes, with the prefix of its database."_s.arg(Key::maxBytes);
    if (databaseOf(record.key) != m_request.source.database)
        return u"Such a name belongs to another database."_s;
    const Result<void> fits = m_limits.check(record);
    return fits ? QString() : fits.error().message;
}

void RedisImportJob::copy(RedisScan::Item item)
{
    Record& record = item.record;
    record.key.prepend(prefixOfDatabase(m_request.source.database));
    const QString why = item.whyLeftOut.isEmpty() ? refusalOfRecord(record) : item.whyLeftOut;
    if (why.isEmpty())
        return m_importer.add(record);
    constexpr qsizetype mostReasons = 20;
    ++m_leftOut[m_leftOut.size() < mostReasons || m_leftOut.contains(why) ? why : u"Other reasons."_s];
    Q_EMIT keyLeftOut(record.key, why);
    addFailure({.key = record.key, .error = refusalOf({ErrorCode::TooLarge, why})});
    const bool mayBeHeld = Key::fromBytes(record.key) &&
                           databaseOf(record.key) == m_request.source.database &&
                           m_limits.checkKey(record.key);
    if (mayBeHeld && limits().problem.isEmpty())
        m_leftOutReader.add({.key = record.key});
}

// Returns an empty text if a key that the server lacks was deleted there on purpose.
QString RedisImportJob::refusalOfPruning() const
{
    if (m_taken == 0) // more likely a wrong address than a wish
        return u"The server has no key to import, so nothing was pruned. To delete keys, use \"ringctl delete --prefix\"."_s;
    if (m_evicted > 0)
        return u"The server evicts keys, so nothing was pruned."_s;
    return {};
}

bool RedisImportJob::pruneMore()
{
    if (const QString why = refusalOfPruning();
        !why.isEmpty() && m_request.others == RedisImport::Others::AreDeleted) {
        stopFor(refusalOf({ErrorCode::Conflict, why}));
        return false;
    }
    if (!m_absent) {
        m_absent = std::make_unique<AbsentKeys>(m_connection, m_request.source.database, m_request.prefix);
        connect(m_absent.get(), &KeySource::ready, this, &RedisImportJob::advance);
        connect(m_absent.get(), &KeySource::broke, this, &RedisImportJob::stopFor);
        m_absent->begin(nodes(), retries());
    }
    while (!isStopped() && m_remover.hasRoom()) {
        const std::optional<KeyToRemove> key = m_absent->next();
        if (!key)
            break;
        if (const Result<void> allowed = m_limits.checkKey(key->key))
            m_remover.add(*key);
        else
            keyFailed(key->key, refusalOf(allowed.error()));
    }
    return !m_absent->atEnd();
}

void RedisImportJob::keyFailed(const QByteArray& key, const ClientError& error)
{
    addFailure({.key = key, .error = error});
    if (options().keepsGoing)
        Q_EMIT writeFailed(key, error.message);
    else if (!isStopped())
        stopFor(error);
    advance();
}

double RedisImportJob::share() const
{
    const double copied = shareOf(m_taken, m_facts.keys.value(m_request.source.database));
    if (m_request.others == RedisImport::Others::Stay)
        return copied;
    return m_absent ? (1 + m_absent->share()) / 2 : copied / 2;
}

void RedisImportJob::closeInput()
{
    m_connection.close();
    if (m_absent)
        m_absent->stop();
}

void RedisImportJob::conclude()
{
    m_connection.close();
    if (!m_scan)
        return;
    const int database = m_request.source.database;
    tally().warnings += m_facts.warningsFor(database);
    if (m_outdated > 0)
        tally().warnings.append(
            u"Keys that are left out keep the values that the cluster had for them. Delete these keys if their values are outdated: %1."_s
                .arg(m_outdated));
    if (m_evicted > 0)
        tally().warnings.append(
            u"The server is at its maxmemory, and may have evicted keys before they were read. Keys evicted meanwhile: %1."_s
                .arg(m_evicted.value_or(0)));
    if (!limits().problem.isEmpty() && options().isDryRun)
        tally().warnings.append(u"Only the server is checked, not what the cluster has or takes. "_s +
                                limits().problem);
    if (database != 0 && limits().hasRedisDatabases == false)
        tally().warnings.append(
            u"This cluster has only database 0, so Redis clients see these keys under the prefix %1 until you run \"ringctl redis databases on\"."_s
                .arg(QString::fromLatin1(prefixOfDatabase(database))));
    if (!limits().awayMembers.isEmpty() || m_importer.uncertain() > 0)
        tally().warnings.append(
            u"A node is away%1. Writes of an import that only this node has stored return with it, also beside newer values and deletes. When it is back, import and verify again before you start the application."_s
                .arg(limits().awayMembers.isEmpty() ? QString()
                                                    : u": "_s + limits().awayMembers.join(u", "_s)));
}

} // namespace ringmaster
