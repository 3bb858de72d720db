// SPDX-License-Identifier: GPL-3.0-or-later
// A progress line on stderr that overwrites itself. Prints nothing if stderr is not a terminal.
#pragma once

#include <QElapsedTimer>
#include <QString>

namespace ringmaster::ctl {

class Progress {
public:
    // what: "importing". total: in the unit of show()'s `done`; 0 if unknown.
    Progress(QString what, qint64 total);
    ~Progress();

    // count: keys so far. done: the finished part of the total. more: printed at the end. Redraws at most
    // five times a second.
    void show(qint64 count, qint64 done, const QString& more = {});
    void setTask(const QString& what, qint64 total);
    void clear();
    double seconds() const { return static_cast<double>(m_clock.elapsed()) / 1000; }

private:
    QString m_what;
    qint64 m_total;
    bool m_onTerminal;
    bool m_shown = false;
    qint64 m_lastShownMs = 0;
    QElapsedTimer m_clock;
};

} // namespace ringmaster::ctl
