// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/take_backup.h"

#include "nodecore/admin/backup/segment_reader.h"

#include <QElapsedTimer>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostFilesOfSegment = 16;
constexpr qint64 checkpointIntervalMs = 2000;
// A node repairs a damaged record when a backup has met it, so a later attempt may read it.
constexpr int attemptsWithAllSources = 2;

// A file with the changes is added to a segment until the additions would outweigh half of its first file. So
// a backup needs at most 1.5 times the room of its segments when they were last written whole.
bool hasRoomForChanges(const QList<DataFile>& files, qint64 bytes)
{
    for (const DataFile& file : files.mid(1))
        bytes += file.bytes;
    return !files.isEmpty() && files.size() < mostFilesOfSegment && 2 * bytes <= files.first().bytes;
}

class BackupRun {
public:
    BackupRun(ClusterPort& port, BackupFolder& folder, const BackupOptions& options)
        : m_port(port)
        , m_folder(folder)
        , m_options(options)
    {}

    Result<BackupReport> run()
    {
        m_manifest.began = m_manifest.ended = QDateTime::currentDateTimeUtc();
        const Result<void> begun =
            withRetries([] { return Result<void>(); }).and_then([this] { return begin(); });
        if (!begun)
            return std::unexpected(begun.error());
        if (Result<void> copied = copySegments(); !copied) {
            if (m_folder.noteUnfinished(m_manifest))
                copied.error().message += u" The backup is incomplete; the next one continues it."_s;
            return std::unexpected(copied.error());
        }
        m_manifest.ended = QDateTime::currentDateTimeUtc();
        if (const Result<void> committed = m_folder.commit(m_manifest); !committed)
            return std::unexpected(committed.error());
        if (const Result<int> removed = m_folder.prune(m_options.keep))
            m_report.removedBackups = *removed;
        else
            m_report.warnings.append(u"Unused data was not removed. %1"_s.arg(removed.error().message));
        return m_report;
    }

private:
    Result<void> survey()
    {
        Result<SourceSurvey> found = surveyCluster(m_port, m_entries);
        if (!found)
            return std::unexpected(found.error());
        if (!m_manifest.clusterIds.isEmpty() && !m_manifest.isOfCluster(found->clusterIds))
            return failure(ErrorCode::Malformed, u"Another cluster answers at these addresses now."_s);
        const int copies = found->copiesOfWrite();
        if (const QMap<QString, QString> unreliable = found->unreliable(); unreliable.size() >= copies)
            return failure(
                ErrorCode::QuorumNotMet,
                u"A backup could miss acknowledged writes: with a quorum of %1 they may be only on the "
                u"members that "
                "cannot be read. %2"_s.arg(QString::number(copies), unreliable.values().join(u' ')));
        m_entries = m_options.nodes;
        for (const SourceSurvey::Source& source : found->sources)
            m_entries.append(source.url); // in case the given nodes fail
        m_survey = std::move(*found);
        return {};
    }

    // Runs the step with a survey. After a failure it makes another survey and repeats the step.
    Result<void> withRetries(const std::function<Result<void>()>& step)
    {
        Attempts attempts(m_port, m_options.patience);
        for (;;) {
            const Result<void> done = (m_survey ? Result<void>() : survey()).and_then(step);
            if (done || !attempts.mayRepeatAfter(done.error()))
                return done;
            m_survey.reset();
        }
    }

    // Until a segment is copied, the manifest has that of the backup on which this one builds.
    Result<void> begin()
    {
        const ClusterSnapshot& members = m_survey->members;
        const QList<int> numbers = m_folder.numbers();
        m_manifest.number = numbers.isEmpty() ? 1 : numbers.last() + 1;
        m_manifest.cluster = members.cluster;
        m_manifest.clusterIds = m_survey->clusterIds;
        m_manifest.replication = {members.replicas, members.readQuorum, members.writeQuorum};
        m_manifest.ring = m_survey->ring;
        m_manifest.strictVersion = m_survey->strictVersion;
        m_manifest.strict = members.strict;
        m_manifest.indexed = members.indexed;
        m_manifest.hasRedisDatabases = members.hasRedisDatabases;
        for (auto number = numbers.rbegin(); number != numbers.rend(); ++number) {
            const Result<Manifest> earlier = m_folder.manifest(*number);
            if (!earlier && earlier.error().code == ErrorCode::Newer)
                return std::unexpected(earlier.error());
            if (!earlier)
                continue; // prune() reports it
            // Otherwise the backups of a cluster that was rebuilt empty would push out those with the data.
            if (!earlier->isOfCluster(m_manifest.clusterIds))
                return failure(
                    ErrorCode::Conflict,
                    u"\"%1\" holds the backups of another cluster, or of an earlier one of this name. "
                    "Nothing was changed. Choose another folder."_s.arg(m_folder.path()));
            m_manifest.segments = earlier->segments;
            break;
        }
        if (const auto unfinished = m_folder.unfinished();
            unfinished && unfinished->isOfCluster(m_manifest.clusterIds))
            m_manifest.segments = unfinished->segments;
        return {};
    }

    Result<void> copySegments()
    {
        QElapsedTimer sinceCheckpoint;
        sinceCheckpoint.start();
        qint64 keys = 0;
        for (int segment = 0; segment < segmentCount; ++segment) {
            if (m_port.isInterrupted())
                return failure(ErrorCode::Unavailable, u"Interrupted."_s);
            Result<void> copied = copySegment(segment);
            if (copied && sinceCheckpoint.hasExpired(checkpointIntervalMs)) {
                copied = m_folder.noteUnfinished(m_manifest);
                sinceCheckpoint.restart();
            }
            if (!copied)
                return copied;
            keys += m_manifest.segments[size_t(segment)].counts.keys;
            if (m_options.progress)
                m_options.progress(segment + 1, keys);
        }
        return {};
    }

    Result<void> copySegment(int segment)
    {
        SavedSegment& saved = m_manifest.segments[size_t(segment)];
        Result<SegmentContents> known = m_folder.load(saved);
        if (!known) {
            m_report.warnings.append(
                u"An earlier backup is damaged; this one has copied that part again. %1"_s.arg(
                    known.error().message));
            saved = {};
            known = SegmentContents();
        }
        SegmentCopy copy;
        int attempts = 0;
        const Result<void> fetched = withRetries([&] {
            const auto policy =
                ++attempts > attemptsWithAllSources ? UnreadableSource::LeaveOut : UnreadableSource::Fail;
            return readSegment(m_port, *m_survey, segment, *known, policy).transform([&](SegmentCopy read) {
                copy = std::move(read);
            });
        });
        if (!fetched)
            return fetched;
        m_report.fetchedBytes += copy.fetchedBytes;
        noteMissing(m_survey->unreliable(copy.unread));
        return save(saved, *known, copy.contents);
    }

    void noteMissing(const QMap<QString, QString>& members)
    {
        for (const auto [name, why] : members.asKeyValueRange()) {
            if (m_manifest.missing.contains(name))
                continue;
            m_manifest.missing.append(name);
            m_report.warnings.append(u"%1 The backup may lack writes that were made with w=%2 or less."_s.arg(
                why, QString::number(members.size())));
        }
    }

    Result<void> save(SavedSegment& saved, const SegmentContents& before, const SegmentContents& now)
    {
        const SegmentContents changes = changesBetween(before, now);
        if (changes.empty())
            return {};
        const Result<BackupCounts> counts = countsOf(now);
        if (!counts)
            return std::unexpected(counts.error());
        QList<DataFile> files = saved.files;
        QByteArray bytes = encodeSlotFile(changes);
        if (!files.isEmpty() && !hasRoomForChanges(files, bytes.size())) {
            files.clear();
            bytes = encodeSlotFile(now);
        }
        return m_folder.store(bytes).transform([&](const DataFile& file) {
            files.append(file);
            saved = {files, *counts};
            m_report.writtenBytes += file.bytes;
        });
    }

    ClusterPort& m_port;
    BackupFolder& m_folder;
    const BackupOptions& m_options;
    QList<QUrl> m_entries = m_options.nodes;
    std::optional<SourceSurvey> m_survey;
    BackupReport m_report;
    Manifest& m_manifest = m_report.manifest;
};

} // namespace

Result<BackupReport> takeBackup(ClusterPort& port, BackupFolder& folder, const BackupOptions& options)
{
    return BackupRun(port, folder, options).run();
}

} // namespace ringmaster
