// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/backup_fetch.h"

#include "nodecore/admin/backup/backup_folder.h"
#include "nodecore/admin/servers/lost_cluster.h"

#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// A batch lies on the disk twice, and is copied again after an interruption.
constexpr qint64 bytesOfFetchedBatch = 64LL * 1024 * 1024;
constexpr qsizetype filesOfFetchedBatch = 1000;

class BackupFetch {
public:
    BackupFetch(const ServerAgent& server, BackupFolder folder, FetchProgress progress)
        : m_server(server)
        , m_folder(std::move(folder))
        , m_progress(std::move(progress))
    {}

    Result<FetchReport> run()
    {
        readOwnManifests();
        return receive({u"*.manifest"_s}, std::bind_front(&BackupFetch::takeManifest, this))
            .and_then([this] { return checkAnyOffered(); })
            .and_then([this] { return fetchData(); })
            .and_then([this] { return commitManifests(); })
            .and_then([this] { return fetchRecord(); })
            .and_then([this] { return m_folder.manifest(); })
            .transform([this](const Manifest& newest) {
                m_report.newest = newest;
                return m_report;
            });
    }

private:
    using TakeFile = std::function<Result<void>(const QString& name, const QByteArray& bytes)>;

    // Calls `take` for each of these files that the server has. See send_backup_files in scripts/backups.sh.
    Result<void> receive(const QStringList& names, const TakeFile& take) const
    {
        constexpr qint64 longestHead = 200;
        QFile stream(m_folder.scratchFile());
        const auto removal = qScopeGuard([&stream] { stream.remove(); });
        Result<void> taken =
            m_server.call(QStringList{u"send_backup_files"_s} + names, {.outputFile = stream.fileName()});
        if (taken && !stream.open(QIODevice::ReadOnly))
            return failure(ErrorCode::Unavailable, u"%1: %2."_s.arg(stream.fileName(), stream.errorString()));
        while (taken && !stream.atEnd()) {
            const QString head = QString::fromUtf8(stream.readLine(longestHead)).trimmed();
            bool hasSize = false;
            const qint64 size = head.section(u' ', -1).toLongLong(&hasSize);
            if (!hasSize || size < 0 || size > stream.bytesAvailable())
                return failure(ErrorCode::Damaged,
                               u"The files of %1 have not arrived whole."_s.arg(m_server.server));
            taken = take(head.section(u' ', 0, -2), stream.read(size));
        }
        return taken;
    }

    void readOwnManifests()
    {
        for (const int number : m_folder.numbers()) {
            m_lastNumber = number;
            if (Result<Manifest> own = m_folder.manifest(number)) {
                m_ownTimes.insert(own->began);
                if (own->began <=
                    QDateTime::currentDateTimeUtc()) // a wrong clock must not bar all later ones
                    m_ownLatestTime = own->began;
                m_ownNewest = std::move(*own);
            }
        }
    }

    Result<void> takeManifest(const QString& name, const QByteArray& bytes)
    {
        Result<Manifest> manifest = Manifest::decode(bytes);
        if (!manifest) { // the server's other backups may be sound
            m_unreadable = {manifest.error().code, u"On %1, the backup %2 cannot be used: %3."_s.arg(
                                                       m_server.server, name, manifest.error().message)};
            return {};
        }
        m_unreadable.reset();
        m_hasOffer = true;
        if (m_ownNewest && !m_ownNewest->isOfCluster(manifest->clusterIds))
            return failure(ErrorCode::Conflict,
                           u"\"%1\" holds the backups of another cluster, or of an earlier one of this name. "
                           "Nothing was changed. Choose another folder."_s.arg(m_folder.path()));
        if (m_ownTimes.contains(manifest->began)) { // the server's order counts, whatever its clock has said
            m_report.leftOut += static_cast<int>(m_wanted.size());
            m_wanted.clear();
        } else if (!m_ownLatestTime.isValid() || manifest->began > m_ownLatestTime) {
            m_wanted.push_back(std::move(*manifest));
        } else {
            ++m_report.leftOut;
        }
        return {};
    }

    // An older backup must not pass for the server's newest.
    Result<void> checkAnyOffered() const
    {
        if (m_unreadable)
            return failure(m_unreadable->code,
                           m_unreadable->message +
                               u" Fetch from another server, or make a new backup first."_s);
        if (m_hasOffer)
            return {};
        return failure(
            ErrorCode::Absent,
            u"%1 has no backup. \"ringctl cluster schedule --now\" makes one."_s.arg(m_server.server));
    }

    QList<DataFile> lackingFiles() const
    {
        QList<DataFile> lacking;
        QSet<QString> seen;
        for (const Manifest& manifest : m_wanted) {
            for (const DataFile& file : manifest.files()) {
                if (!seen.contains(file.sha256) && !m_folder.holds(file))
                    lacking.append(file);
                seen.insert(file.sha256);
            }
        }
        return lacking;
    }

    Result<void> fetchData()
    {
        const QList<DataFile> lacking = lackingFiles();
        qint64 total = 0;
        for (const DataFile& file : lacking)
            total += file.bytes;
        for (qsizetype next = 0; next < lacking.size();) {
            QStringList names;
            for (qint64 bytes = 0;
                 next < lacking.size() && bytes < bytesOfFetchedBatch && names.size() < filesOfFetchedBatch;
                 ++next) {
                names.append(u"data/"_s + lacking.at(next).sha256);
                m_unsound.insert(lacking.at(next).sha256);
                bytes += lacking.at(next).bytes;
            }
            if (Result<void> received = receive(names, std::bind_front(&BackupFetch::takeData, this));
                !received)
                return received;
            if (m_progress)
                m_progress(m_report.bytes, total);
        }
        return {};
    }

    // A damaged file gets the name of its own checksum, which no manifest has.
    Result<void> takeData(const QString& /*name*/, const QByteArray& bytes)
    {
        return m_folder.store(bytes).transform([this](const DataFile& file) {
            m_unsound.remove(file.sha256);
            m_report.bytes += file.bytes;
        });
    }

    // The server may have removed an old backup meanwhile, so only its newest must be whole.
    Result<void> commitManifests()
    {
        bool isWhole = true;
        for (Manifest& manifest : m_wanted) {
            isWhole = std::ranges::none_of(
                manifest.files(), [this](const DataFile& file) { return m_unsound.contains(file.sha256); });
            if (!isWhole)
                continue;
            manifest.number = ++m_lastNumber;
            if (Result<void> committed = m_folder.commit(manifest); !committed)
                return committed;
            ++m_report.fetched;
        }
        if (isWhole)
            return {};
        return failure(
            ErrorCode::Damaged,
            u"The newest backup on %1 lacks files, or has damaged ones. Fetch from another server, or "
            "make a new backup first."_s.arg(m_server.server));
    }

    // The record belongs to the newest backup.
    Result<void> fetchRecord() const
    {
        if (m_report.fetched == 0 && m_report.leftOut > 0)
            return {};
        return receive({recordBesideBackups}, [this](const QString& name, const QByteArray& json) {
            return ClusterRecord::fromCopy(json, u"%1 on %2"_s.arg(name, m_server.server))
                .and_then([this](const ClusterRecord& record) {
                    return keepRecordWithBackups(record, m_folder.path());
                });
        });
    }

    const ServerAgent& m_server;
    BackupFolder m_folder;
    FetchProgress m_progress;
    FetchReport m_report;

    // What the folder has.
    int m_lastNumber = 0;
    std::optional<Manifest> m_ownNewest;
    QSet<QDateTime> m_ownTimes;
    QDateTime m_ownLatestTime;

    // What the server has.
    bool m_hasOffer = false;
    std::optional<Error> m_unreadable; // its newest manifest
    std::vector<Manifest> m_wanted;    // the oldest first
    QSet<QString> m_unsound;           // checksums of files that have not arrived intact
};

} // namespace

Result<FetchReport> fetchBackups(const ServerAgent& server, const QString& folder,
                                 const FetchProgress& progress)
{
    return BackupFolder::open(folder, BackupFolder::Access::Write).and_then([&](const BackupFolder& opened) {
        return BackupFetch(server, opened, progress).run();
    });
}

} // namespace ringmaster
