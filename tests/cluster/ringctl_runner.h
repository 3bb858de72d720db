// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the real ringctl. The test's event loop continues meanwhile, so a fake node in the same process can
// answer.
#pragma once

#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QProcess>
#include <QProcessEnvironment>
#include <QSignalSpy>
#include <QTest>

namespace ringmaster {

struct RingctlResult {
    int exitCode = -1;
    QByteArray output;
    QByteArray errors;
};

// Runs a program with RINGCTL_URL set to url, if given, and RINGCTL set to the path of ringctl.
inline RingctlResult runProgram(const QString& program, const QStringList& arguments, const QByteArray& input,
                                const QString& url)
{
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.remove(QStringLiteral("RINGCTL_URL"));
    if (!url.isEmpty())
        environment.insert(QStringLiteral("RINGCTL_URL"), url);
    QSignalSpy finished(&process, &QProcess::finished);
    environment.insert(QStringLiteral("RINGCTL"), programPath("ringctl"));
    process.setProcessEnvironment(environment);
    process.start(program, arguments);
    process.write(input);
    process.closeWriteChannel();
    // An event loop instead of polling, so that a fake node answers without delay.
    if (process.state() != QProcess::NotRunning && !finished.wait(patienceMs)) {
        process.kill();
        process.waitForFinished();
    }
    return {process.error() == QProcess::FailedToStart ? -1 : process.exitCode(),
            process.readAllStandardOutput(), process.readAllStandardError()};
}

inline RingctlResult ringctl(const QStringList& arguments, const QByteArray& input = {},
                             const QString& url = {})
{
    return runProgram(programPath("ringctl"), arguments, input, url);
}

// Runs a shell script, for tests that close or redirect streams: "$RINGCTL" get k >&-
inline RingctlResult ringctlInShell(const QString& script, const QString& url)
{
    return runProgram(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), script}, {}, url);
}

} // namespace ringmaster
