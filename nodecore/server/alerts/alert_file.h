// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps an AlertMemory in the data folder, so that a node that starts without a quorum can send, and knows
// which ends it owes. Only the node's user can read the file.
//
// The file is padded, so on a full disk it can be overwritten in place. That is not atomic: a torn file
// counts as none, and the node then takes the settings from the cluster.
#pragma once

#include "nodecore/base/env/worker.h"
#include "nodecore/server/alerts/alert_sender.h"

namespace ringmaster {

class AlertFile {
public:
    // dataFolder: empty for a node without files. A file of another cluster counts as none.
    AlertFile(const QString& dataFolder, QString cluster, std::unique_ptr<Worker> worker);

    AlertMemory load() const;
    // Writes on the worker if the memory has changed. Call this in each round: a call during a write does
    // nothing, and a write that has failed is repeated.
    void save(const AlertMemory& memory);

private:
    QString m_path;
    QString m_cluster;
    QByteArray m_savedOutline;
    bool m_isWriting = false;
    std::unique_ptr<Worker> m_worker; // last, because its callbacks use the other members
};

} // namespace ringmaster
