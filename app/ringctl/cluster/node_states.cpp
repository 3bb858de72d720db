// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/node_states.h"

#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/admin/rolling/quorum_warning.h"

#include <QEventLoop>
#include <QTimer>

#include <algorithm>
#include <chrono>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

QString stateWordOf(ProcessState state)
{
    // In the order of ProcessState.
    static const QStringList words =
        u"unknown missing starting starting serving stopping paused stopped killed died"_s.split(u' ');
    return words.at(static_cast<int>(state));
}

bool takesNodeDown(NodeAct act)
{
    return act == NodeAct::Stop || act == NodeAct::Kill || act == NodeAct::Pause;
}

void warnIfQuorumEnds(NodeClient& client, const QString& node, const QList<ProcessStatus>& processes)
{
    QStringList down;
    for (const ProcessStatus& process : processes) {
        if (!process.isAwake())
            down.append(process.node);
    }
    const QString warning = quorumWarning(snapshotWithRingOf(client).value_or(ClusterSnapshot()), node, down);
    if (!warning.isEmpty())
        note(u"ringctl: warning: "_s + warning);
}

void awaitNodeStates(const QList<NodeProcess*>& nodes)
{
    constexpr std::chrono::seconds patience{2};
    QEventLoop loop;
    const auto quitWhenKnown = [&] {
        if (std::none_of(nodes.begin(), nodes.end(), [](const NodeProcess* node) {
                return node->state() == ProcessState::Starting && !node->isOutsideRing() &&
                       !node->isSuspended();
            }))
            loop.quit();
    };
    for (NodeProcess* node : nodes) {
        node->adoptRunning();
        QObject::connect(node, &NodeProcess::stateChanged, &loop, quitWhenKnown);
    }
    QTimer::singleShot(patience, &loop, &QEventLoop::quit);
    QMetaObject::invokeMethod(&loop, quitWhenKnown, Qt::QueuedConnection);
    loop.exec();
}

} // namespace ringmaster::ctl
