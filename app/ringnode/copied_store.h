// SPDX-License-Identifier: GPL-3.0-or-later
// Decides what happens to a data folder that was restored from a copy.
//
// A restored folder may hold values that were deleted since, and the tombstones may be reaped. So the node
// does not serve it: it waits until another member serves that did not itself start from a copy, and is then
// refilled by the members. If no other member serves, only a person can know that the whole cluster was
// restored (--trust-copy).
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/members/member.h"
#include "nodecore/tls/files.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <vector>

namespace ringmaster {

class CopiedStore : public QObject {
    Q_OBJECT
public:
    // others: the other members that the folder knows; not empty. tls: the node's own files, if its cluster
    // is closed. Fails if they cannot be used.
    [[nodiscard]] static Result<std::unique_ptr<CopiedStore>> create(const std::vector<Member>& others,
                                                                     const std::optional<TlsFiles>& tls);

    // Asks the other members every half second until one serves.
    void start();
    QStringList names() const { return m_names; }

Q_SIGNALS:
    // Emitted once. name: the member that serves.
    void memberServes(const QString& name);

private:
    CopiedStore();
    void askAll();

    QStringList m_names;
    std::vector<std::unique_ptr<NodeClient>> m_members;
    QTimer m_timer;
    bool m_isDecided = false;
};

} // namespace ringmaster
