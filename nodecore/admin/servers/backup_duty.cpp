// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/backup_duty.h"

#include "nodecore/admin/servers/ssh/shell_words.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

BackupDuty::BackupDuty(const ClusterRecord& record, QString server)
    : m_record(record)
    , m_server(std::move(server))
{}

bool BackupDuty::needsTimer() const
{
    return m_record.backup && m_record.backup->servers.contains(m_server);
}

QString BackupDuty::options() const
{
    static const QRegularExpression oddInName(u"[^A-Za-z0-9._-]"_s);
    QStringList nodes;
    QStringList urls;
    for (const NodeRecord& node : m_record.activeNodes()) {
        if (node.phase != NodeRecord::Phase::Member)
            continue;
        const bool isHere = node.server == m_server;
        urls.insert(isHere ? 0 : urls.size(), node.url().toString());
        if (isHere)
            nodes.prepend(node.name); // a replacement comes before the node that it replaces
    }
    const BackupSchedule schedule = m_record.backup.value_or(BackupSchedule());
    return shellVariable("nodes", nodes.join(u' ')) + shellVariable("urls", urls.join(u' ')) +
           shellVariable("keep", m_record.backup ? QString::number(schedule.keep) : QString()) +
           shellVariable("label", QString(m_record.name + u'-' + m_server).replace(oddInName, u"-"_s)) +
           shellVariable("timer", needsTimer() ? timerOf(m_server) : QString()) +
           shellVariable("hand_to", needsTimer() ? schedule.handTo : QString());
}

QStringList BackupDuty::timerCall() const
{
    const BackupSchedule schedule = m_record.backup.value_or(BackupSchedule());
    QStringList words{u"set_timer"_s, needsTimer() ? timerOf(m_server) : QString(),
                      calendarOf(schedule.when).value_or(QString())};
    for (const QString& server : schedule.servers)
        words.append(timerOf(server));
    return words;
}

QString BackupDuty::timerOf(const QString& server) const
{
    const QByteArray tag = QCryptographicHash::hash(server.toUtf8(), QCryptographicHash::Sha256).toHex();
    return u"ringmaster-%1.%2.backup"_s.arg(m_record.id.left(8), QString::fromLatin1(tag.left(8)));
}

QString serverWithNewestBackup(const QList<ServerStatus>& servers)
{
    const auto newest = std::ranges::max_element(servers, {}, &ServerStatus::lastGoodBackup);
    return newest != servers.end() && newest->lastGoodBackup.isValid() ? newest->server : QString();
}

} // namespace ringmaster
