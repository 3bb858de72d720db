// SPDX-License-Identifier: GPL-3.0-or-later
// Sends HTTP requests to the URLs of the alerts. Follows no redirect, so a secret reaches only its own host
// and the server's proxy. Qt does the network's work on a thread of its own.
#pragma once

#include "nodecore/server/alerts/alert_answer.h"

#include <QByteArray>
#include <QObject>
#include <QUrl>

#include <chrono>
#include <functional>
#include <memory>

class QNetworkAccessManager;

namespace ringmaster {

struct AlertRequest {
    QUrl url;             // a user and a password in it are sent as Basic authentication
    QByteArray body = {}; // JSON for a POST; empty: a GET
    std::chrono::seconds timeout{10};
};

class AlertTransport {
public:
    using Done = std::function<void(const AlertOutcome&)>;

    virtual ~AlertTransport() = default;
    // Calls done once, from the event loop, and never after the destructor.
    virtual void send(const AlertRequest& request, Done done) = 0;
};

class HttpAlertTransport final : public AlertTransport {
public:
    HttpAlertTransport();
    ~HttpAlertTransport() override;
    Q_DISABLE_COPY_MOVE(HttpAlertTransport)

    void send(const AlertRequest& request, Done done) override;

private:
    std::unique_ptr<QNetworkAccessManager> m_network; // null until the first request; owns the replies
    QObject m_context;                                // of all callbacks; destroyed first
};

} // namespace ringmaster
