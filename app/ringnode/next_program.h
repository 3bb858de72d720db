// SPDX-License-Identifier: GPL-3.0-or-later
// The program with which a ringnode process replaces itself when it restarts. The process keeps its pid, its
// environment and its standard streams, so whatever supervises it sees no end.
#pragma once

#include "nodecore/base/result.h"

#include <QStringList>

#include <functional>

class QObject;

namespace ringmaster {

class NextProgram {
public:
    // The program is the file that is now at the path through which this process was started, so a new file
    // or a changed symbolic link there is an upgrade. The script that starts a bundled node names its own
    // path in RINGMASTER_STARTED_AS. arguments: without the program's name.
    explicit NextProgram(QStringList arguments);

    const QString& path() const { return m_path; }

    // Runs the program with --check, for at most 5 s. Calls done once, unless context is destroyed first:
    // with Conflict if the program does not run, refuses its options, or does not speak protocolInUse.
    void check(quint16 protocolInUse, QObject* context, std::function<void(Result<void>)> done) const;

    // Replaces this process. Returns only after a failure, with its reason.
    [[nodiscard]] Error execute() const;

    // What "ringnode --check" prints.
    static QString checkAnswer(quint16 newestProtocol);

private:
    QString m_path;
    QStringList m_arguments;
};

} // namespace ringmaster
