// SPDX-License-Identifier: GPL-3.0-or-later
// Reads JSON from the HTTP API of other members, signed in as this node. On the node's thread.
#pragma once

#include "nodecore/io/httpclient/node_pool.h"
#include "nodecore/io/tls/files.h"

#include <QJsonObject>

#include <map>

namespace ringmaster {

class Worker;
struct Member;

class MemberRequests {
public:
    // The error is a sentence.
    using Done = std::function<void(const std::expected<QJsonObject, QString>&)>;

    // worker: reads the certificates; its calls must end with this object.
    MemberRequests(std::optional<TlsFiles> tls, Worker& worker);

    // Calls done once, from the event loop, unless this object is destroyed first. The timeout includes the
    // reading of the certificates.
    void get(const Member& member, const QByteArray& target, std::chrono::milliseconds timeout, Done done);
    // True if the member has answered the last request by rejecting this node's certificate.
    bool isRefusedBy(const QString& member) const;
    // The next request reads the certificates again, and checks the member on a new connection.
    void checkAnew(const QString& member) { m_links[member].hasCredentials = false; }

private:
    struct Link {
        NodePool pool;
        bool hasCredentials = false; // false again after a refusal, because they may have been renewed
        bool isLoading = false;
        bool isRefused = false;
    };

    std::optional<TlsFiles> m_tls;
    Worker& m_worker;
    std::map<QString, Link> m_links; // by the member's name
};

} // namespace ringmaster
