// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/server_folder.h"

#include "nodecore/base/json_document.h"
#include "nodecore/base/utc.h"
#include "nodecore/protocol/health/backup_times.h"

#include <QDir>
#include <QJsonArray>

#include <filesystem>
#include <sys/stat.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 lockLastsSeconds = 45; // see lock_holder in scripts/look.sh

QByteArray beginningOf(const QString& path, qint64 mostBytes)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.read(mostBytes) : QByteArray();
}

// The scripts keep short texts as symbolic links.
QString markedText(const QString& path)
{
    std::error_code absent;
    return QFile::decodeName(
        std::filesystem::read_symlink(QFile::encodeName(path).constData(), absent).c_str());
}

// Invalid if there is no such link.
QDateTime whenMarked(const QString& path)
{
    struct stat link {};
    if (::lstat(QFile::encodeName(path).constData(), &link) != 0)
        return {};
    return QDateTime::fromSecsSinceEpoch(link.st_mtime, utcZone);
}

QDateTime markedTime(const QString& text)
{
    const qint64 seconds = text.section(u' ', -1).toLongLong();
    return seconds > 0 ? QDateTime::fromSecsSinceEpoch(seconds, utcZone) : QDateTime();
}

DutyResult dutyResultIn(const QString& mark, const QString& words)
{
    const QString result = markedText(mark);
    DutyResult duty{.ended = markedTime(result), .hasFailed = result.startsWith("failed "_L1)};
    if (!duty.hasFailed)
        return duty;
    constexpr int lastLines = 3;
    const QStringList lines = QString::fromUtf8(beginningOf(words, 65'536)).split(u'\n', Qt::SkipEmptyParts);
    for (const QString& line : lines.mid(std::max<qsizetype>(0, lines.size() - lastLines)))
        duty.reason += line.left(400) + (line.back().isPunct() ? u" "_s : u". "_s);
    duty.reason = duty.reason.trimmed();
    return duty;
}

// Looks at the sizes of the newest backup's files. Their bytes were verified when it was made.
bool holdsWholeBackup(const QDir& backups)
{
    constexpr qint64 longestManifest = 64 << 20;
    const auto newest = [&backups] {
        return QDir(backups.path())
            .entryList({u"*.manifest"_s}, QDir::Files, QDir::Name | QDir::Reversed)
            .value(0);
    };
    const QString name = newest();
    const QByteArray manifest = beginningOf(backups.filePath(name), longestManifest);
    const QJsonArray segments = documentFrom(manifest.left(manifest.indexOf('\n')))["segments"_L1].toArray();
    for (const auto& segment : segments) {
        for (const auto& each : segment["files"_L1].toArray()) {
            const QFileInfo file(backups.filePath(u"data/"_s + each["sha256"_L1].toString()));
            if (!file.isReadable() || file.size() != each["bytes"_L1].toInteger())
                return newest() > name; // a newer backup may just have pruned this one
        }
    }
    return !segments.isEmpty() || newest() > name;
}

} // namespace

std::optional<ServerReport> serverReportAround(const QString& dataFolder, const QString& node)
{
    const QString own = u"/%1/data"_s.arg(node);
    if (!dataFolder.endsWith(own))
        return std::nullopt;
    const QDir folder(dataFolder.chopped(own.size()));
    if (markedText(folder.filePath(u"cluster.id"_s)).isEmpty())
        return std::nullopt;
    const QJsonObject record =
        documentFrom(beginningOf(folder.filePath(u"cluster.json"_s), 4 << 20)).object();
    const QDateTime locked = whenMarked(folder.filePath(u"job.lock"_s));
    const QString timer = folder.filePath(u"backup/timer"_s);
    const QJsonValue schedule = record["backup"_L1];
    ServerReport report{
        .isJobRunning = locked.isValid() && locked.secsTo(QDateTime::currentDateTimeUtc()) < lockLastsSeconds,
        .isJobUnfinished = record["unfinished"_L1].isObject(),
        .revision = record["revision"_L1].toInteger(),
        .backupIntervalSeconds =
            backupTimesOf(schedule["when"_L1].toString()).value_or(BackupTimes()).interval.count(),
        .backupServers = backupServersIn(schedule),
        .timerSet = whenMarked(timer),
        .lacksHandOver = schedule["hand_to"_L1].toString().isEmpty(),
        .lastGoodBackup = markedTime(markedText(folder.filePath(u"backup/verified"_s))),
        .backup = dutyResultIn(folder.filePath(u"backup/result"_s), folder.filePath(u"backup/words"_s)),
        .copy = dutyResultIn(folder.filePath(u"backup/copied"_s), folder.filePath(u"backup/copy-words"_s))};
    if (report.isJobRunning)
        report.maintainedServer = record["unfinished"_L1]["maintenance"_L1]["server"_L1].toString();
    report.hasLostTimer = report.timerSet.isValid() && !QFile::exists(timer);
    // The scripts of the release 00c2173e keep only the last result.
    if (!report.backup.hasFailed)
        report.lastGoodBackup = std::max(report.lastGoodBackup, report.backup.ended);
    if (report.lastGoodBackup.isValid() && !holdsWholeBackup(folder.filePath(u"backups"_s)))
        report.missingBackup = std::exchange(report.lastGoodBackup, {});
    for (const auto& each : record["nodes"_L1].toArray()) {
        const QJsonObject known = each.toObject();
        report.servers.insert(known["name"_L1].toString(), known["server"_L1].toString());
    }
    return report;
}

} // namespace ringmaster
