// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the processes of this machine from /proc. What the caller may not read, or what a process has taken
// with it by ending, is empty.
#pragma once

#include <QByteArrayList>
#include <QStringList>

#include <optional>

namespace ringmaster {

struct ListedProcess {
    qint64 pid = 0;
    QStringList arguments;      // with the program's name; from the first 64 KiB
    QByteArrayList environment; // NAME=value, as at its start; from the first 64 KiB
    QString workingFolder;
};

// As ListedProcess::arguments.
QStringList argumentsOfProcess(qint64 pid);

// The processes whose program file has this name, of at most 15 bytes. In no particular order.
QList<ListedProcess> processesNamed(const QByteArray& name);

// True if the process is known to have other network interfaces than this one, as in a container.
bool hasAnotherNetwork(qint64 pid);

struct ProcessDescriptor {
    qint64 process = 0;
    int number = -1;
};

// Returns the open descriptor that path refers to, directly or through links: "/dev/stdout" links to
// "/proc/self/fd/1". Does not follow the link of the descriptor itself, because that file may be deleted.
std::optional<ProcessDescriptor> descriptorAt(QString path);

} // namespace ringmaster
