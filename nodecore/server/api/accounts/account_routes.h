// SPDX-License-Identifier: GPL-3.0-or-later
// The routes for users, grants and tokens (resources/manual/clients/http-api.md). `access` must outlive the
// routes and all replies.
#pragma once

#include "nodecore/server/access/access_control.h"
#include "nodecore/server/http/routing/route.h"

namespace ringmaster {

// maxValueBytes: the node's limit, which /whoami tells a client beside its rights.
std::vector<Route> userRoutes(AccessControl& access, qsizetype maxValueBytes);
std::vector<Route> tokenRoutes(AccessControl& access);

// A request that changes the directory. Outlives its ApiRequest.
class AccountChange {
public:
    // event: names the change in the audit log; a string literal.
    AccountChange(AccessControl& access, const ApiRequest& request, const HttpReply& reply,
                  const char* event);

    // Stores the change and answers. `apply` may run several times, and returns the answer. `details` go to
    // the audit log.
    void store(std::function<Result<QJsonObject>(UserDirectory&)> apply, const QJsonObject& details) const;

private:
    AccessControl& m_access;
    PrincipalPtr m_client;
    AuditEvent m_event;
    HttpReply m_reply;
};

// Reads the directory from its replicas, and answers with what `show` makes of it.
void showDirectory(AccessControl& access, const HttpReply& reply,
                   std::function<QJsonObject(const UserDirectory&)> show);
HttpAnswer accountAnswer(const QJsonObject& body);

} // namespace ringmaster
