// SPDX-License-Identifier: GPL-3.0-or-later
// HTTP requests to etcd and Consul, bounded in time and size. Follows no redirect and uses no proxy, so a
// secret reaches only the given servers. Callbacks come from the event loop, and never after the destructor.
//
// QNetworkAccessManager may send a request twice; all requests to a registry tolerate that.
#pragma once

#include "nodecore/server/discovery/discovery_options.h"

#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QPointer>

#include <functional>

namespace ringmaster {

struct RegistryRequest {
    QByteArray method;
    QString target; // path and query
    QByteArray body = {};
};

struct RegistryAnswer {
    int status = 0;
    QByteArray body;
    QByteArray consulIndex; // the header field X-Consul-Index

    // Returns an error that quotes the status and the start of the body.
    Error refusal() const;
};

class RegistryHttp {
public:
    // Consul needs some 2.5 KB for each node.
    static constexpr qsizetype maxAnswerBytes = 2 * 1024 * 1024;
    // A watch is replaced after this time, because its connection may have died silently.
    static constexpr std::chrono::minutes watchLifetime{5};

    explicit RegistryHttp(const DiscoveryOptions& options);

    // Sets a header field for all later requests; an empty value removes it.
    void setSecret(const QByteArray& field, const QByteArray& value);
    // Calls done once: with an answer of any status, or with an error. After an error or a status of 503,
    // later requests go to the next server.
    void send(const RegistryRequest& request, std::function<void(Result<RegistryAnswer>)> done);
    // Starts a long request unless one with this name is running. Calls `changed` whenever a part of an
    // answer with status 200 arrives, and discards that part.
    void watch(const QString& name, const RegistryRequest& request, std::function<void()> changed);
    void endWatches();

private:
    QNetworkReply* start(const RegistryRequest& request, std::chrono::milliseconds timeout);

    DiscoveryOptions m_options;
    qsizetype m_server = 0;
    QByteArray m_secretField;
    QByteArray m_secret;
    QHash<QString, QPointer<QNetworkReply>> m_watches;
    QNetworkAccessManager m_network; // owns the replies
    QObject m_context;               // of all callbacks; destroyed first
};

} // namespace ringmaster
