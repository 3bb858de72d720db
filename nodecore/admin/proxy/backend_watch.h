// SPDX-License-Identifier: GPL-3.0-or-later
// Feeds a BackendTable: asks one node for the members, and each member for its /health, twice a second. At
// most one request of each kind is under way for a node. Lives on one thread, which needs an event loop.
#pragma once

#include "nodecore/admin/proxy/backend_table.h"
#include "nodecore/client/members_query.h"

#include <functional>
#include <map>

namespace ringmaster::proxy {

class BackendWatch {
public:
    static constexpr std::chrono::milliseconds interval{500};
    static constexpr std::chrono::milliseconds checkTimeout{2000};

    // Both are called from the event loop after each round, whether or not anything has changed. They must
    // not destroy the watch.
    struct Listener {
        std::function<void(const Result<void>&)> membersAsked; // fails if no node gave a usable list
        std::function<void(const BackendChoice&)> chosen;
    };

    // Starts at once.
    BackendWatch(QList<QUrl> seeds, Listener listener);

private:
    struct Check {
        QUrl url;
        NodePool pool;
        bool isUnderWay = false;
    };

    void askForMembers();
    void takeMembers(const QUrl& node, const ClusterSnapshot& members);
    void endQuery(const Result<void>& outcome);
    void check(const QString& member, Check& check);
    void chooseSoon();

    Listener m_listener;
    BackendTable m_table;
    NodePool m_pool;
    std::map<QString, Check> m_checks; // by the member's name
    QTimer m_roundTimer;
    QTimer m_choiceTimer;
    MembersQuery* m_query = nullptr; // null between two queries
    QObject m_context;               // owns the queries
};

} // namespace ringmaster::proxy
