// SPDX-License-Identifier: GPL-3.0-or-later
// Copies of the traces of the latest failed requests. A node keeps only its last thousand traces, and loses
// them when it ends. GUI thread.
#pragma once

#include "nodecore/protocol/answers/traces.h"

#include <QList>
#include <QObject>
#include <QSet>

namespace ringmaster {

class Session;

class FailedTraces : public QObject {
    Q_OBJECT
public:
    static constexpr qsizetype mostKept = 2000;

    // The session owns the result. From the first call on, it follows the failures that the nodes report.
    static FailedTraces& of(Session& session);

    // node: the one that took the request. Does nothing if the id is empty or known.
    void fetch(const QString& id, const QString& node);
    const QList<ClientTrace>& all() const { return m_traces; }

private:
    explicit FailedTraces(Session& session);

    Session& m_session;
    QList<ClientTrace> m_traces; // the latest last
    QSet<QString> m_ids;         // of these, and of the calls under way
};

} // namespace ringmaster
