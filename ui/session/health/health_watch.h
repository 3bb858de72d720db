// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster's findings, for the overview, the rail and the status line. It checks every few seconds, and
// soon after a node, a server or a job has changed. GUI thread.
#pragma once

#include "nodecore/protocol/health/finding.h"
#include "ui/theme/glyphs.h"

#include <QTimer>

namespace ringmaster {

class Session;

class HealthWatch : public QObject {
    Q_OBJECT
public:
    // session: must outlive the watch.
    explicit HealthWatch(Session& session);

    // Without a verdict until the first check has ended, and while nobody is signed in.
    const ClusterHealth& health() const { return m_health; }
    void checkSoon();

Q_SIGNALS:
    // The verdict or a finding has changed.
    void changed();

private:
    void followFacts();
    void check();
    void take(ClusterHealth health);

    Session& m_session;
    ClusterHealth m_health;
    QString m_nodeStates; // at the last change of the facts
    bool m_isChecking = false;
    bool m_isOutdated = false; // something has changed during the check
    QTimer m_next;
};

// The sign that shows a severity by its shape. That of a notice does not stand out.
Health signOf(FindingSeverity severity);

} // namespace ringmaster
