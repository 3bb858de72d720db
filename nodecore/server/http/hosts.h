// SPDX-License-Identifier: GPL-3.0-or-later
// Protects a node from foreign web pages in the browser of a user who can reach the node.
//
// With DNS rebinding, the name of a foreign page resolves to this node. The browser then sends that name as
// Host, so the node serves only requests for its own names. A foreign page may also send requests directly to
// the node's address. The browser then sends the page's Origin, so a write or WebSocket with an Origin must
// come from the host to which it is sent. Other programs send no Origin.
#pragma once

#include "nodecore/server/http/request.h"

#include <QList>
#include <QStringList>

namespace ringmaster {

class HostPolicy {
public:
    enum class Scheme { Http, Https };
    // listeningHost: the configured host to listen on, without a port.
    HostPolicy(const QString& listeningHost, const QStringList& allowedHosts, Scheme scheme = Scheme::Http);

    // Returns nothing if the request is allowed. allowedOrigins: of other pages that may write.
    std::optional<HttpRefusal> judge(const HttpRequest& request,
                                     const QByteArrayList& allowedOrigins = {}) const;

    // authority: host[:port]. Returns true for numeric addresses, localhost, and this node's names.
    bool isOurs(QByteArrayView authority) const;

private:
    QList<QByteArray> m_names; // lower case
    Scheme m_scheme;
};

} // namespace ringmaster
