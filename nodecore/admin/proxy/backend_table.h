// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which members a load balancer uses, from member lists and health checks. A plain value.
//
// The member list only says whom to check. A member's own /health decides, because the load balancer's
// machine notices a dead node seconds before the cluster declares it down.
#pragma once

#include "nodecore/admin/proxy/config_template.h"
#include "nodecore/client/cluster_agreement.h"
#include "nodecore/io/httpclient/node_request.h"

#include <QMap>

namespace ringmaster::proxy {

struct BackendChoice {
    QString cluster;
    QList<Backend> backends;        // by name
    QMap<QString, QString> leftOut; // the reason for people, by the member's name
};

class BackendTable {
public:
    // A member that has failed a check returns after so many good checks in a row.
    static constexpr int checksToReturn = 2;

    // seeds: the addresses that the user gave.
    explicit BackendTable(QList<QUrl> seeds);

    // The addresses to ask for the members, the most trustworthy one first.
    QList<QUrl> nodesToAsk() const;
    // Takes the member list that `node` has sent. Fails and keeps the previous list if the node belongs to
    // another cluster or to none, or if the cluster's name is invalid; the node is then asked last.
    [[nodiscard]] Result<void> setMembers(const QUrl& node, const ClusterSnapshot& members);

    // The members whose /health is needed, by name.
    QMap<QString, QUrl> membersToCheck() const;
    // answer: to GET /health.
    void noteCheck(const QString& member, const NodeResult& answer);

    // Returns nothing until there is a member list, and each of its members was checked once. Members of
    // later lists are missing from the choice until their first check.
    std::optional<BackendChoice> choice() const;

private:
    enum class Health { Unchecked, Ok, Degraded, Failing };
    struct Entry {
        Backend backend;
        QUrl url; // invalid: the member is never checked
        Health health = Health::Unchecked;
        QString reason = {};  // for Degraded and Failing
        int checksNeeded = 0; // good ones, until a failing member returns
    };

    Result<void> judgeSource(const AskedNode& source) const;
    Entry entryOf(const MemberSnapshot& member) const;
    qsizetype count(Health health) const;

    QList<QUrl> m_seeds;
    QList<QUrl> m_distrusted; // their last member list was refused; the latest one last
    AskedNode m_source;       // of the present list
    QMap<QString, Entry> m_entries;
    bool m_isComplete = false;
};

} // namespace ringmaster::proxy
