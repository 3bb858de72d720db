// SPDX-License-Identifier: GPL-3.0-or-later
// Starts a local node again that has served and then crashed. A node that a program has stopped or killed
// stays down, and so does one with a NodeObstacle. A signal from elsewhere counts as a crash, because the
// kernel sends the same one when memory runs out. GUI thread.
#pragma once

#include "nodecore/admin/launch/local/node_process.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <chrono>
#include <functional>

namespace ringmaster {

class CrashRestarts : public QObject {
    Q_OBJECT
public:
    // The delay doubles with each crash, and begins anew when the node has served for the longest delay.
    static constexpr std::chrono::seconds firstDelay{1};
    static constexpr std::chrono::seconds longestDelay{60};

    // The node owns this object. mayStart: asked before each start; while it is false, the node waits.
    CrashRestarts(NodeProcess& node, std::function<bool()> mayStart);

Q_SIGNALS:
    void said(const QString& message);

private:
    void expectEnd();
    void follow();
    bool hasCrashed() const;

    NodeProcess& m_node;
    std::chrono::seconds m_delay = firstDelay;
    QElapsedTimer m_sinceServing; // valid from the moment that the process serves until it ends
    bool m_isRestarting = false;
    QTimer m_restart;
};

} // namespace ringmaster
