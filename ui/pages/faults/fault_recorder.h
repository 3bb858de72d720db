// SPDX-License-Identifier: GPL-3.0-or-later
// Turns what is broken and healed by hand into a .ring script, with the pauses between. A value; the caller
// passes the time in.
#pragma once

#include "ui/session/faults/fault_board.h"

#include <QCoreApplication>

namespace ringmaster {

class FaultRecorder {
    Q_DECLARE_TR_FUNCTIONS(FaultRecorder)
public:
    // Adds a step if anything differs from the last call; the first call starts from a whole cluster.
    // ended: the nodes whose processes do not run.
    void take(QList<Fault> faults, const QStringList& ended, qint64 nowMs);

    int steps() const { return m_steps; }
    // True once a change did not fit into a script; it and all later ones are not recorded.
    bool isFull() const { return m_isFull; }
    // Ends with a step that heals everything and waits until all nodes are up.
    QByteArray script(qint64 nowMs) const;

private:
    QString pauseUntil(qint64 nowMs) const;

    QList<Fault> m_faults;
    QString m_text;
    qsizetype m_statements = 0;
    int m_steps = 0;
    qint64 m_lastMs = 0;
    bool m_isFull = false;
};

} // namespace ringmaster
