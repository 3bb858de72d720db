// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/server_findings.h"

#include "nodecore/admin/launch/local/node_log.h"
#include "nodecore/admin/servers/store_remedies.h"

#include <QHostAddress>
#include <QRegularExpression>
#include <QtEndian>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostFlaws = 1000;
constexpr qsizetype longestFlawText = 150;

QString whyProcessEnded(const QString& node, const QString& server, const ToldFacts& told)
{
    const QStringList log = told.lines(node + u".log"_s);
    if (const QString error = errorAtEnd(log); !error.isEmpty())
        return u"%1 has ended: %2"_s.arg(node, error);
    if (log.isEmpty())
        return u"%1 has not run yet."_s.arg(node);
    // ringnode refuses its options before it has a log.
    if (const QString before = log.value(log.size() - 2); before.startsWith("ringnode: "_L1))
        return u"%1 has ended: %2"_s.arg(node, before.section(u' ', 1));
    if (told.has(node + u".rebooted"_s))
        return u"%1 has ended because %2 was restarted. Its data is kept: start it again."_s.arg(node,
                                                                                                 server);
    if (log.last().contains(" stopped exit_code="_L1))
        return u"%1 was stopped on its server. Its data is kept: start it again."_s.arg(node);
    return u"%1 has crashed or was killed on its server. Its data is kept."_s.arg(node);
}

NodeFindings nodeFindingsFrom(const QString& node, const ServerFindings& server, const ToldFacts& told)
{
    using enum ProcessState;
    const auto line = [&](const char* key) { return told.line(node + u'.' + QLatin1StringView(key)); };
    const auto has = [&](const char* key) { return told.has(node + u'.' + QLatin1StringView(key)); };
    ProcessStatus process{.node = node};
    if (has("pid"))
        process.state = has("paused") ? Paused : Running;
    else
        process.state = line("down") == u"stopped" ? Stopped : line("down") == u"killed" ? Killed : Died;
    if (process.state == Died)
        process.problem = line("down") == u"restarting" ? u"%1 has stopped for a restart."_s.arg(node)
                                                        : whyProcessEnded(node, server.status.server, told);
    process.needsRejoin = asksForRejoin(process.problem);
    process.problem = withStoreCommands(node, process.problem);
    const QList<FileFlaw> flaws = flawsOf(server.status, node);
    if (process.state == Died && !flaws.isEmpty())
        process.problem = u"%1 has ended: %2"_s.arg(node, server.problemOfFiles(node));
    const bool isKeyFlawed = std::ranges::any_of(
        flaws, [&node](const FileFlaw& flaw) { return flaw.path.startsWith(node + u"/tls/node."_s); });
    if (!isKeyFlawed)
        process.certificate = QString::fromLatin1(told.file(node + u".certificate"_s));
    process.endpoints = told.lines(node + u".endpoint"_s);
    process.pid = line("pid").toLongLong();
    process.uptimeSeconds = std::max<qint64>(0, line("uptime").toLongLong());
    process.version = ToldFacts(told.lines(node + u".bundle"_s).join(u'\n')).line(u"version"_s);
    process.build = line("build").section(u'/', -1);
    process.hasData = has("data");
    process.returnsAfterReboot = has("enabled") && server.lingers;
    if (!process.returnsAfterReboot)
        process.rebootRemedy = server.rebootRemedy();
    return {.process = process,
            .cluster = line("cluster"),
            .generation = line("generation"),
            .hasKey = has("key") && !isKeyFlawed,
            .hasStore = has("store"),
            .isHeld = has("held")};
}

// A line of /proc/net/tcp has the address as words of 32 bits in the server's byte order, which is little
// endian on all that Qt supports for servers.
std::pair<QString, int> listenerIn(const QString& line)
{
    const QString local = line.simplified().section(u' ', 1, 1);
    QByteArray bytes = QByteArray::fromHex(local.section(u':', 0, 0).toLatin1());
    for (qsizetype at = 0; at + 4 <= bytes.size(); at += 4)
        std::reverse(bytes.begin() + at, bytes.begin() + at + 4);
    QHostAddress address;
    if (bytes.size() == 4)
        address.setAddress(qFromBigEndian<quint32>(bytes.constData()));
    else if (bytes.size() == 16)
        address.setAddress(reinterpret_cast<const quint8*>(bytes.constData()));
    const bool isWildcard = bytes.count('\0') == bytes.size();
    return {isWildcard ? QString() : address.toString(), local.section(u':', 1).toInt(nullptr, 16)};
}

std::optional<BackupResult> backupResultOf(const ToldFacts& told, const QString& key)
{
    const QString result = told.line(key);
    if (result.isEmpty())
        return std::nullopt;
    return BackupResult{.ended = QDateTime::fromSecsSinceEpoch(result.section(u' ', 1).toLongLong()),
                        .isVerified = !result.startsWith("failed "_L1),
                        .message = told.lines(key + u".words"_s).join(u'\n')};
}

void takeBackups(ServerStatus& status, const ToldFacts& told)
{
    status.lastBackup = backupResultOf(told, u"backup"_s);
    status.lastCopy = backupResultOf(told, u"backup.copied"_s);
    status.keptBackups = told.line(u"backup.kept"_s).toInt();
    if (!told.has(u"backup.verified"_s)) // the backups are gone
        return;
    // An earlier release has kept only the last result.
    if (status.lastBackup && status.lastBackup->isVerified)
        status.lastGoodBackup = status.lastBackup->ended;
    else if (const qint64 seconds = told.line(u"backup.verified"_s).toLongLong(); seconds > 0)
        status.lastGoodBackup = QDateTime::fromSecsSinceEpoch(seconds);
}

void takeExamination(ServerFindings& found, const ToldFacts& told)
{
    found.folder = told.line(u"folder"_s);
    found.kernel = told.line(u"kernel"_s);
    found.architecture = told.line(u"architecture"_s);
    found.lackingTools = told.lines(u"lacks"_s);
    found.installed = told.line(u"installed"_s);
    found.installedVersion = told.line(u"says"_s);
    for (const QString& socket : told.lines(u"socket"_s))
        found.listeners.append(listenerIn(socket));
    found.unwritable = told.line(u"unwritable"_s);
    found.isOnNetworkDisk = told.has(u"network-disk"_s);
    found.entries = told.lines(u"entry"_s);
    found.builds = told.lines(u"build"_s);
    found.lockHolder = told.line(u"lock"_s);
    found.clockAheadSeconds = told.line(u"time"_s).toLongLong() - QDateTime::currentSecsSinceEpoch();
}

} // namespace

ToldFacts::ToldFacts(const QString& output)
{
    for (QString line : output.split(u'\n', Qt::SkipEmptyParts)) {
        // The text reaches terminals.
        std::ranges::replace_if(
            line, [](QChar c) { return c.category() == QChar::Other_Control; }, u' ');
        const qsizetype space = line.indexOf(u' ');
        m_lines[line.left(space)].append(space < 0 ? QString() : line.mid(space + 1));
    }
}

QByteArray ToldFacts::file(const QString& key) const
{
    return has(key) ? lines(key).join(u'\n').toUtf8() + '\n' : QByteArray();
}

ProcessStatus ServerFindings::processOf(const QString& node, const QString& cluster) const
{
    if (!status.answers)
        return {.node = node, .state = ProcessState::Unknown, .problem = status.problem};
    if (const NodeFindings found = nodes.value(node); found.isHeld || (clusterId == cluster && found.hasKey))
        return found.process;
    if (!clusterId.isEmpty() && clusterId != cluster)
        return {
            .node = node,
            .state = ProcessState::Missing,
            .problem =
                u"%1 now holds another cluster in that folder. If this one was destroyed elsewhere, destroying it here removes only its record."_s
                    .arg(status.server)};
    return {.node = node,
            .state = ProcessState::Missing,
            .problem = u"%1 does not hold %2. If the server was wiped, replace or retire %2."_s.arg(
                status.server, node)};
}

QString ServerFindings::problemOfFiles(const QString& node) const
{
    const QList<FileFlaw> flaws = flawsOf(status, node);
    if (flaws.isEmpty())
        return {};
    return u"%1 \"ringctl cluster mend %2\" makes that anew, and keeps the data."_s.arg(
        textOfFlaws(status.server, flaws), status.server);
}

bool ServerFindings::isPortTaken(const QString& address, int port) const
{
    return listeners.contains(std::pair(QString(), port)) ||
           listeners.contains(std::pair(QHostAddress(address).toString(), port));
}

QString ServerFindings::problemOfDisk() const
{
    constexpr qint64 leastBytesForRecord = 1'000'000;
    if (!unwritable.isEmpty())
        return u"On %1, the account %2 cannot write %3."_s.arg(status.server, account, unwritable);
    if (status.freeBytes < leastBytesForRecord)
        return u"The disk of %1 is full. Free some space for %2."_s.arg(status.server, folder);
    const auto blocking = std::ranges::find_if(status.flaws, [](const FileFlaw& flaw) {
        return flaw.kind == "locked"_L1 || flaw.path == "cluster.id"_L1;
    });
    return blocking == status.flaws.end() ? QString() : problemOfFiles(blocking->node);
}

QString ServerFindings::rebootRemedy() const
{
    if (!hasSystemd)
        return u"%1 does not run systemd. Start its nodes from here after a reboot."_s.arg(status.server);
    if (!lingers)
        return u"Ask the administrator of %1 to run \"sudo loginctl enable-linger %2\", then start the "
               u"cluster "
               "again. No node restarts for that."_s.arg(status.server, account);
    return u"Start the cluster again, and systemd takes over. No node restarts for that."_s;
}

QList<FileFlaw> flawsOf(const ServerStatus& server, const QString& node)
{
    QList<FileFlaw> flaws = server.flaws;
    flaws.removeIf([&node](const FileFlaw& flaw) { return !flaw.node.isEmpty() && flaw.node != node; });
    return flaws;
}

QString textOfFlaws(const QString& server, const QList<FileFlaw>& flaws)
{
    constexpr qsizetype mostNamed = 4;
    QStringList parts;
    for (const FileFlaw& flaw : flaws)
        parts.append(needsRestart(flaw) ? u"%1 was deleted under its node"_s.arg(flaw.path)
                                        : u"%1 is %2"_s.arg(flaw.path, flaw.kind));
    parts.removeDuplicates();
    if (const qsizetype more = parts.size() - mostNamed; more > 1)
        parts = parts.first(mostNamed) << u"%1 more have flaws"_s.arg(more);
    if (parts.size() > 1)
        parts.last().prepend(u"and "_s);
    return u"On %1, %2."_s.arg(server, parts.join(u", "_s));
}

bool needsRestart(const FileFlaw& flaw)
{
    return flaw.kind == "deleted"_L1;
}

bool needsNewKey(const FileFlaw& flaw)
{
    const bool isOfKey =
        !flaw.node.isEmpty() && QString(flaw.node + u"/tls/node.key/"_s).startsWith(flaw.path + u'/');
    return isOfKey && flaw.kind != "unreadable"_L1 && flaw.kind != "locked"_L1;
}

ServerFindings findingsFrom(const QString& server, const ToldFacts& told)
{
    static const QRegularExpression disk(u" (\\d+) +\\d+ +(\\d+) +\\d+%"_s);
    const QRegularExpressionMatch blocks = disk.match(told.line(u"disk"_s));
    ServerFindings found;
    found.status = {.server = server,
                    .answers = true,
                    .system = told.line(u"system"_s).trimmed(),
                    .diskBytes = blocks.captured(1).toLongLong() * 1024,
                    .freeBytes = blocks.captured(2).toLongLong() * 1024,
                    .reachedAt = told.line(u"reached"_s),
                    .addresses = told.line(u"addresses"_s).split(u' ', Qt::SkipEmptyParts),
                    .revision = told.line(u"revision"_s).toLongLong(),
                    .isLocked = !told.line(u"lock"_s).isEmpty()};
    takeBackups(found.status, told);
    for (const QString& line : told.lines(u"flaw"_s).mid(0, mostFlaws))
        found.status.flaws.append({.node = line.startsWith(u"- "_s) ? QString() : line.section(u' ', 0, 0),
                                   .kind = line.section(u' ', 1, 1).left(longestFlawText),
                                   .path = line.section(u' ', 2).right(longestFlawText)});
    found.clusterId = told.line(u"id"_s);
    found.record = told.file(u"record"_s);
    found.hasSystemd = told.has(u"systemd"_s);
    found.lingers = found.hasSystemd && told.has(u"lingers"_s);
    found.hasTimer = told.has(u"timer"_s);
    found.account = told.line(u"account"_s);
    for (const QString& node : told.lines(u"node"_s))
        found.nodes.insert(node, nodeFindingsFrom(node, found, told));
    if (told.has(u"time"_s))
        takeExamination(found, told);
    return found;
}

ServerFindings silentServer(const QString& server, const QString& problem)
{
    ServerFindings found;
    found.status = {.server = server, .answers = false, .problem = problem};
    return found;
}

ServerStatus statusOf(const ServerFindings& found, const ClusterRecord& record)
{
    ServerStatus status = found.status;
    const bool isCurrent = status.revision == record.revision && !record.unfinished;
    for (const NodeRecord& node : record.nodesOn(status.server)) {
        const ProcessStatus& process = status.nodes.emplace_back(found.processOf(node.name, record.id));
        const NodeFindings held = found.nodes.value(node.name);
        if (isCurrent && held.isHeld && held.hasKey && !node.certificate.isEmpty() &&
            process.certificate != node.certificate)
            status.flaws.append({node.name, u"altered"_s, node.name + u"/tls/node.crt"_s});
    }
    return status;
}

} // namespace ringmaster
