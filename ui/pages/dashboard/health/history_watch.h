// SPDX-License-Identifier: GPL-3.0-or-later
// Fetches the week that the members remember, while somebody looks at it. It keeps the last answer of a
// member that has gone silent. GUI thread.
#pragma once

#include "nodecore/client/history/cluster_history.h"
#include "ui/session/session.h"

#include <QTimer>

namespace ringmaster {

class HistoryWatch : public QObject {
    Q_OBJECT
public:
    // Of a larger cluster, only so many members are asked, and only for the findings.
    static constexpr qsizetype mostMembers = 32;

    // session: must outlive the watch.
    explicit HistoryWatch(Session& session);

    void setVisible(bool isVisible);
    const ClusterHistory& history() const { return m_history; }
    // The members whose figures the history lacks, although it has those of others.
    QStringList missing() const;

Q_SIGNALS:
    void changed();

private:
    void ask();
    void take(const MemberAnswers<NodeHistory>& answers);

    Session& m_session;
    std::map<QString, NodeHistory> m_members;
    ClusterHistory m_history;
    QStringList m_identities; // of the present findings
    bool m_isVisible = false;
    bool m_isAsking = false;
    QTimer m_next;
};

} // namespace ringmaster
