// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/process_identity.h"

#include <QFile>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 maxIdentityBytes = 4096;

QByteArray contentsOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.read(maxIdentityBytes) : QByteArray();
}

QString thisBoot()
{
    static const QString boot =
        QString::fromLatin1(contentsOf(u"/proc/sys/kernel/random/boot_id"_s).trimmed());
    return boot;
}

constexpr int stateField = 0;       // field 3 of /proc/<pid>/stat
constexpr int startTicksField = 19; // field 22

// From field 3 on. The second field is the program's name in parentheses, and may contain parentheses and
// spaces.
QList<QByteArray> statFields(qint64 pid)
{
    const QByteArray stat = contentsOf(u"/proc/%1/stat"_s.arg(pid));
    return stat.mid(stat.lastIndexOf(')') + 2).split(' ');
}

} // namespace

bool isSuspended(const ProcessIdentity& process)
{
    return statFields(process.pid).at(stateField) == "T";
}

std::optional<ProcessIdentity> identityOf(qint64 pid)
{
    if (pid <= 0)
        return std::nullopt;
    const QList<QByteArray> fields = statFields(pid);
    if (fields.size() <= startTicksField || fields.at(stateField) == "Z" || fields.at(stateField) == "X")
        return std::nullopt;
    return ProcessIdentity{pid, fields.at(startTicksField).toULongLong(), thisBoot()};
}

bool isRunning(const ProcessIdentity& process)
{
    return identityOf(process.pid) == process;
}

} // namespace ringmaster
