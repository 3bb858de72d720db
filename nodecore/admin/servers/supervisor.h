// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the servers of a cluster, keeps the way to its nodes open, and acts on their processes.
// Asynchronous, on one thread; the calls to the servers run on threads of their own. A server that does not
// answer delays nothing about the others. The nodes do not depend on this object.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/server_shell.h"
#include "nodecore/admin/servers/server_status.h"

#include <QHash>
#include <QObject>

#include <functional>
#include <memory>

namespace ringmaster {

// Returns the nodes whose server has been looked at. pending: by node, the acts that the servers have not
// confirmed yet.
QList<ProcessStatus> processesOn(const ClusterRecord& record, const QList<ServerStatus>& servers,
                                 const QHash<QString, NodeAct>& pending = {});

class Supervisor : public QObject, public NodeProcesses {
    Q_OBJECT
public:
    // Begins at once. record: the content of the folder, which the supervisor reads again when it changes.
    Supervisor(QString folder, ClusterRecord record, std::shared_ptr<ServerShell> shell,
               QObject* parent = nullptr);
    ~Supervisor() override;

    const ClusterRecord& record() const;
    // In the order of record().servers(). Until its first look, a server neither answers nor has a problem.
    QList<ServerStatus> servers() const;
    QMap<QString, QStringList> leftovers() const; // see runningLeftovers()
    ProcessStatus processOf(const QString& node) const;
    // Looks at all servers now, instead of in a few seconds.
    void refresh();

    void act(const QString& node, NodeAct act) override;
    QList<ProcessStatus> status() const override;
    // The last lines of the node's log, also while it is down. Calls done once, unless the context or the
    // supervisor is destroyed first.
    void readLog(const QString& node, int lines, QObject* context,
                 std::function<void(Result<QStringList>)> done);

Q_SIGNALS:
    void changed();
    void actFailed(const QString& message);

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
