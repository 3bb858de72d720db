// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the servers of a cluster, keeps the way to its nodes open, and acts on their processes.
// Asynchronous, on one thread; the calls to the servers run on threads of their own. A server that does not
// answer delays nothing about the others. The nodes do not depend on this object.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/server_shell.h"
#include "nodecore/admin/servers/server_status.h"

#include <QObject>

#include <functional>
#include <memory>

namespace ringmaster {

class Supervisor : public QObject {
    Q_OBJECT
public:
    // Begins at once. record: the content of the folder, which the supervisor reads again when it changes.
    Supervisor(QString folder, ClusterRecord record, std::shared_ptr<ServerShell> shell,
               QObject* parent = nullptr);
    ~Supervisor() override;

    const ClusterRecord& record() const;
    // In the order of record().servers(). Until its first look, a server neither answers nor has a problem.
    QList<ServerStatus> servers() const;
    ProcessStatus processOf(const QString& node) const;
    // Looks at all servers now, instead of in a few seconds.
    void refresh();

    // The callbacks run once, unless their context or the supervisor is destroyed first.
    void act(const QString& node, NodeAct act, QObject* context, std::function<void(Result<void>)> done);
    // The last lines of the node's log, also while it is down.
    void readLog(const QString& node, int lines, QObject* context,
                 std::function<void(Result<QStringList>)> done);

Q_SIGNALS:
    void changed();

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
