// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/process_table.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include <sys/stat.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QByteArray processFile(const QDir& process, const QString& name)
{
    constexpr qint64 maxBytes = 64 * 1024;
    QFile file(process.filePath(name));
    return file.open(QIODevice::ReadOnly) ? file.read(maxBytes) : QByteArray();
}

} // namespace

QStringList argumentsOfProcess(qint64 pid)
{
    const QByteArray line = processFile(QDir(u"/proc/%1"_s.arg(pid)), u"cmdline"_s);
    QStringList arguments;
    for (const QByteArray& argument : line.isEmpty() ? QByteArrayList() : line.split('\0'))
        arguments.append(QFile::decodeName(argument));
    // An emulator puts its own name and the program's path first.
    while (arguments.size() > 2 && arguments.at(1).startsWith(u'/'))
        arguments.removeFirst();
    // The loader of a bundle has options of its own. The last is "--argv0 NAME", and the program follows it.
    if (arguments.value(1) == "--inhibit-cache"_L1)
        return arguments.mid(arguments.indexOf("--argv0"_L1) + 2);
    return arguments;
}

bool hasAnotherNetwork(qint64 pid)
{
    // Unlike the link to a namespace, these files can be seen by every user, and each namespace has its own.
    struct stat own {};
    struct stat other {};
    return ::stat("/proc/self/net/dev", &own) == 0 &&
           ::stat(u"/proc/%1/net/dev"_s.arg(pid).toLatin1(), &other) == 0 && own.st_ino != other.st_ino;
}

QList<ListedProcess> processesNamed(const QByteArray& name)
{
    QList<ListedProcess> found;
    for (const QString& entry : QDir(u"/proc"_s).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        bool isProcess = false;
        const qint64 pid = entry.toLongLong(&isProcess);
        const QDir process(u"/proc/"_s + entry);
        if (!isProcess || processFile(process, u"comm"_s) != name + '\n')
            continue;
        found.append({.pid = pid,
                      .arguments = argumentsOfProcess(pid),
                      .environment = processFile(process, u"environ"_s).split('\0'),
                      .workingFolder = QFile::symLinkTarget(process.filePath(u"cwd"_s))});
    }
    return found;
}

std::optional<ProcessDescriptor> descriptorAt(QString path)
{
    static const QRegularExpression pattern(u"^/proc/(\\d+)(?:/task/\\d+)?/fd/(\\d+)$"_s);
    constexpr int mostLinks = 40; // the limit of Linux
    for (int i = 0; i < mostLinks; ++i) {
        const QFileInfo file(path);
        const auto found = pattern.match(QFileInfo(file.path()).canonicalFilePath() + u'/' + file.fileName());
        if (found.hasMatch())
            return ProcessDescriptor{found.captured(1).toLongLong(), found.captured(2).toInt()};
        if (!file.isSymLink())
            break;
        path = file.symLinkTarget();
    }
    return std::nullopt;
}

} // namespace ringmaster
