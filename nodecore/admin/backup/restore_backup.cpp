// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/restore_backup.h"

#include "nodecore/admin/backup/index_restore.h"
#include "nodecore/admin/backup/strict_prefix_restore.h"
#include "nodecore/admin/backup/strict_versions.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/old_cluster.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/backup_words.h"

#include <QUuid>

#include <deque>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds restoreTimeout{60};
constexpr size_t recordsPerRequest = 256;
constexpr qsizetype framingBytes = 16; // more than the lengths and the count take for one record

enum class RestoredKeys : quint8 { OfClients, Reserved };

bool hasOnlyExpiredValues(const SetRecord& record)
{
    Result<SiblingSet> saved = SiblingSet::decode(record.key, record.set);
    if (saved)
        saved->hideExpired(WallTime{QDateTime::currentMSecsSinceEpoch()});
    return saved && !saved->hasValue();
}

class RestoreRun {
public:
    RestoreRun(ClusterPort& port, const SourceSurvey& target, const VerifiedBackup& backup,
               RestoredKeys wanted, const RestoreOptions& options, StrictGap gap = {})
        : m_port(port)
        , m_target(target)
        , m_backup(backup)
        , m_wanted(wanted)
        , m_options(options)
        , m_path(QByteArray(route::restore.data()) + "?mode=" + textOf(options.mode).toLatin1() +
                 (backup.manifest().isOfCluster(target.clusterIds) ? "" : "&foreign=true"))
    {
        m_report.mode = options.mode;
        m_report.strict = std::move(gap);
    }

    RestoreReport run()
    {
        if (const Result<void> ready = skipSavedVersions(); !ready) {
            m_report.stoppedBy = {ready.error().code, u"No key was restored. "_s + ready.error().message};
            return m_report;
        }
        const size_t fullRound = recordsPerRequest * m_target.sources.size();
        for (int segment = 0; segment < segmentCount; ++segment) {
            Result<void> done = enqueue(m_backup.manifest().segments[size_t(segment)]);
            const bool isDue = m_queue.size() >= fullRound || m_enqueuedBytes >= m_target.maxBodyBytes;
            if (done && (isDue || segment == segmentCount - 1))
                done = sendQueue();
            if (!done) {
                m_report.stoppedBy = done.error();
                break;
            }
            if (m_options.progress)
                m_options.progress(segment + 1, m_finished);
        }
        return m_report;
    }

private:
    Result<void> skipSavedVersions()
    {
        const Manifest& saved = m_backup.manifest();
        const StrictGap& gap = m_report.strict;
        const bool hasStrictKeys =
            !gap.present.isEmpty() || !gap.prefixesOf(RestoredKind::Strict, m_options.mode).isEmpty();
        const bool knowsThem = !gap.isForeign && m_target.strictVersion >= saved.strictVersion;
        if (saved.strictVersion <= 0 || !hasStrictKeys || knowsThem)
            return {};
        return skipStrictVersions(m_port, m_target, saved.strictVersion);
    }

    void refuse(const Key& key, const QString& why)
    {
        ++m_finished;
        if (++m_report.refused <= RestoreReport::mostListed)
            m_report.firstRefused.emplaceBack(key.bytes(), why);
    }

    Result<void> enqueue(const SavedSegment& segment)
    {
        if ((m_wanted == RestoredKeys::Reserved ? segment.counts.reserved : segment.counts.keys) == 0)
            return {};
        return m_backup.folder().forEachRecordWithValue({&segment, 1}, [this](const SetRecord& record) {
            const QByteArray& key = record.key.bytes();
            const RestoredKeys kind = isReservedKey(key) ? RestoredKeys::Reserved : RestoredKeys::OfClients;
            if (kind != m_wanted || !key.startsWith(m_options.prefix))
                return;
            if (m_report.strict.kindOfKey(key, m_options.mode) == RestoredKind::Refused)
                return refuse(record.key, u"The key is strict in the backup, and cannot be strict here."_s);
            m_queue.push_back(record);
            m_enqueuedBytes += record.set.size();
        });
    }

    Result<void> sendQueue()
    {
        m_enqueuedBytes = 0;
        std::optional<Attempts> attempts; // since a key was last finished
        while (!m_queue.empty()) {
            if (m_port.isInterrupted())
                return failure(ErrorCode::Unavailable, u"Interrupted."_s);
            const qint64 before = m_finished;
            sendRound();
            if (m_finished > before) {
                attempts.reset();
                continue;
            }
            if (!attempts)
                attempts.emplace(m_port, m_options.patience);
            if (!attempts->mayRepeatAfter(m_lastError))
                return std::unexpected(m_lastError);
        }
        return {};
    }

    // At least one record, even if it exceeds the limit for a body.
    SetRecords takeBatch()
    {
        SetRecords batch;
        qsizetype bytes = 0;
        while (!m_queue.empty() && batch.size() < recordsPerRequest) {
            bytes += m_queue.front().key.bytes().size() + m_queue.front().set.size() + framingBytes;
            if (!batch.empty() && bytes > std::min(m_target.maxBodyBytes, maxRestoredBytes))
                break;
            batch.push_back(std::move(m_queue.front()));
            m_queue.pop_front();
        }
        return batch;
    }

    // Sends one batch to each source. The sources take turns, so a batch that has failed goes to another one.
    void sendRound()
    {
        std::vector<SetRecords> batches;
        std::vector<AddressedRequest> requests;
        QStringList names;
        while (!m_queue.empty() && batches.size() < m_target.sources.size()) {
            const SourceSurvey::Source& node = m_target.sources[m_turn++ % m_target.sources.size()];
            batches.push_back(takeBatch());
            requests.push_back(lastRequestFor(node.url, batches.back()));
            names.append(node.name);
        }
        const std::vector<NodeResult> results = m_port.exchange(requests, restoreTimeout);
        for (size_t i = 0; i < batches.size(); ++i)
            takeAnswer(std::move(batches[i]), answeredBody(results[i], names.at(qsizetype(i))));
    }

    // Sends all parts of a large body but the last. If one of them fails, the node refuses the last one.
    AddressedRequest lastRequestFor(const QUrl& node, const SetRecords& batch)
    {
        ByteWriter writer;
        writeRecords(writer, batch);
        const QByteArray body = writer.take();
        const qsizetype most = m_target.maxBodyBytes;
        const auto post = [&](const QByteArray& parameters, const QByteArray& part) {
            return AddressedRequest{
                node, {"POST", m_path + parameters, {{"Content-Type", "application/octet-stream"}}, part}};
        };
        if (body.size() <= most)
            return post({}, body);
        const QByteArray upload = "&upload=" + QUuid::createUuid().toByteArray(QUuid::Id128) + "&offset=";
        const qsizetype last = (body.size() - 1) / most * most;
        for (qsizetype at = 0; at < last; at += most) {
            const AddressedRequest part =
                post(upload + QByteArray::number(at) + "&more=true", body.sliced(at, most));
            if (!answeredBody(m_port.exchange({part}, restoreTimeout)[0], {}))
                break;
        }
        return post(upload + QByteArray::number(last), body.sliced(last));
    }

    void takeAnswer(SetRecords batch, const Result<QByteArray>& body)
    {
        const QJsonArray results =
            objectFrom(body.value_or(QByteArray())).value_or(QJsonObject()).value(field::results).toArray();
        if (size_t(results.size()) != batch.size()) {
            m_lastError =
                body ? Error{ErrorCode::Unavailable, u"A node's answer is not understood."_s} : body.error();
            std::ranges::move(batch, std::back_inserter(m_queue));
            return;
        }
        for (size_t i = 0; i < batch.size(); ++i)
            takeResult(std::move(batch[i]), results.at(qsizetype(i)).toObject());
    }

    void takeResult(SetRecord record, const QJsonObject& result)
    {
        const std::optional<ErrorWord> error = valueOf<ErrorWord>(result.value(field::error).toString());
        const QString message = result.value(field::message).toString();
        if (const auto outcome = valueOf<RestoreOutcome>(result.value(field::outcome).toString())) {
            // A node calls a key unchanged if neither it nor the backup has a live value.
            const bool isExpired = outcome == RestoreOutcome::Unchanged && hasOnlyExpiredValues(record);
            ++(isExpired ? m_report.expired : m_report.keys[*outcome]);
        } else if (error == ErrorWord::TooLarge || error == ErrorWord::Conflict ||
                   error == ErrorWord::Damaged) {
            return refuse(record.key, message);
        } else {
            m_lastError = {ErrorCode::QuorumNotMet, message};
            m_queue.push_back(std::move(record));
            return;
        }
        ++m_finished;
    }

    ClusterPort& m_port;
    const SourceSurvey& m_target;
    const VerifiedBackup& m_backup;
    const RestoredKeys m_wanted;
    const RestoreOptions& m_options;
    const QByteArray m_path;
    std::deque<SetRecord> m_queue;
    qsizetype m_enqueuedBytes = 0; // since the queue was last empty
    size_t m_turn = 0;
    qint64 m_finished = 0; // keys with an outcome, or refused
    Error m_lastError;
    RestoreReport m_report;
};

} // namespace

Result<VerifiedBackup> VerifiedBackup::open(const QString& path, std::optional<int> number,
                                            const std::function<void(int, qint64)>& progress,
                                            const std::function<bool()>& isInterrupted)
{
    const Result<BackupFolder> folder = BackupFolder::open(path, BackupFolder::Access::Read);
    if (!folder)
        return std::unexpected(folder.error());
    const Result<Manifest> manifest = folder->manifest(number);
    if (!manifest)
        return std::unexpected(manifest.error());
    return folder->verify(*manifest, progress, isInterrupted).transform([&] {
        return VerifiedBackup(*folder, *manifest);
    });
}

Result<void> checkProtocolFor(ClusterPort& port, const SourceSurvey& target, const VerifiedBackup& backup)
{
    const BackupCounts counts = backup.manifest().counts();
    if (counts.merging == 0 && counts.ofProtocol13 == 0)
        return {};
    const quint16 needed = counts.ofProtocol13 > 0 ? firstVersionWithKindsOfWrite : oldestProtocolVersion;
    return askAnySource(port, target, {"GET", route::versions.data(), {}, {}})
        .and_then([needed](const QByteArray& body) {
            return checkProtocolInUse(objectFrom(body).value_or(QJsonObject()), needed);
        })
        .transform_error([](const Error& why) {
            return Error{why.code, u"No key was restored. "_s + why.message};
        });
}

RestoreReport restoreBackup(ClusterPort& port, const SourceSurvey& target, const VerifiedBackup& backup,
                            const RestoreOptions& options)
{
    Result<StrictGap> gap = checkProtocolFor(port, target, backup).and_then([&] {
        return findStrictGap(target, backup, options);
    });
    if (!gap)
        return {.keys = {}, .firstRefused = {}, .stoppedBy = gap.error()};
    addMissingPrefixes(port, target, options, *gap);
    // Before the keys, so that a new cluster indexes them as they arrive.
    IndexGap indexes = restoreIndexes(port, target, backup.manifest(), options);
    RestoreReport report =
        RestoreRun(port, target, backup, RestoredKeys::OfClients, options, std::move(*gap)).run();
    report.indexes = std::move(indexes);
    return report;
}

RestoreReport restoreUsers(ClusterPort& port, const SourceSurvey& target, const VerifiedBackup& backup)
{
    return RestoreRun(port, target, backup, RestoredKeys::Reserved, {.mode = RestoreMode::Replace}).run();
}

} // namespace ringmaster
