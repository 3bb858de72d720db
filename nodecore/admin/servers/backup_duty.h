// SPDX-License-Identifier: GPL-3.0-or-later
// What the record asks of one server about backups, in the terms of scripts/backups.sh and run_backup.sh.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/server_status.h"

namespace ringmaster {

class BackupDuty {
public:
    // The record must outlive this object.
    BackupDuty(const ClusterRecord& record, QString server);

    bool needsTimer() const;
    QString options() const; // the text of backup/options
    // The function and the arguments that set the server's timer, or remove it.
    QStringList timerCall() const;

private:
    QString timerOf(const QString& server) const;

    const ClusterRecord& m_record;
    QString m_server;
};

// Empty if no server that answers has a good backup.
QString serverWithNewestBackup(const QList<ServerStatus>& servers);

} // namespace ringmaster
