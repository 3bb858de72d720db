// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/crash_restarts.h"

#include "nodecore/admin/launch/local/node_log.h"
#include "nodecore/admin/launch/local/pid_file.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

CrashRestarts::CrashRestarts(NodeProcess& node, std::function<bool()> mayStart)
    : QObject(&node)
    , m_node(node)
{
    m_restart.setSingleShot(true);
    connect(&m_restart, &QTimer::timeout, this, [this, mayStart = std::move(mayStart)] {
        if (!hasCrashed())
            expectEnd();
        else if (mayStart())
            m_node.start();
        else
            m_restart.start();
    });
    connect(&node, &NodeProcess::stateChanged, this, &CrashRestarts::follow);
    connect(&node, &NodeProcess::killAsked, this, &CrashRestarts::expectEnd);
}

void CrashRestarts::expectEnd()
{
    m_restart.stop();
    m_sinceServing.invalidate();
    m_isRestarting = false;
}

bool CrashRestarts::hasCrashed() const
{
    const PidFile told =
        PidFile::read(m_node.spec().folder + QStringLiteral("/node.pid")).value_or(PidFile());
    return m_node.state() == ProcessState::Died && m_node.obstacle() == NodeObstacle::None &&
           !told.isKilled && !told.stopping && exitCodeAtEnd(m_node.logFile()) != NodeExitCode::Ok;
}

void CrashRestarts::follow()
{
    const QString name = m_node.spec().name;
    m_restart.stop();
    if (m_node.state() == ProcessState::Serving && !m_sinceServing.isValid()) {
        m_sinceServing.start();
        if (std::exchange(m_isRestarting, false))
            Q_EMIT said(tr("%1 had crashed, and runs again. Its log may say why.").arg(name));
    }
    if (m_node.status().isAlive())
        return;
    const bool hasServed = m_sinceServing.isValid();
    if (hasServed && std::chrono::milliseconds(m_sinceServing.elapsed()) >= longestDelay)
        m_delay = firstDelay;
    m_sinceServing.invalidate();
    m_isRestarting = (hasServed || m_isRestarting) && hasCrashed();
    if (!m_isRestarting)
        return;
    m_restart.start(m_delay);
    Q_EMIT said(tr("%1 has crashed. The window starts it again in %2 s.").arg(name).arg(m_delay.count()));
    m_delay = std::min(2 * m_delay, longestDelay);
}

} // namespace ringmaster
