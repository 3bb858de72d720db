// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/accounts/account_routes.h"

#include <QJsonDocument>

namespace ringmaster {

namespace {

// Users must not be able to delay their own revocation by making tokens.
constexpr size_t mostQueuedForUsers = 16;
constexpr size_t mostQueuedForAdmins = 256;

} // namespace

HttpAnswer accountAnswer(const QJsonObject& body)
{
    return {.body = QJsonDocument(body).toJson(QJsonDocument::Compact)};
}

AccountChange::AccountChange(AccessControl& access, const ApiRequest& request, const HttpReply& reply,
                             const char* event)
    : m_access(access)
    , m_client(request.principal)
    , m_event{event, request.correlation}
    , m_reply(reply)
{}

void AccountChange::store(std::function<Result<QJsonObject>(UserDirectory&)> apply,
                          const QJsonObject& details) const
{
    // Otherwise anybody could leave an admin behind for the day when the cluster is closed.
    if (!m_access.options().isClosed)
        return m_reply.fail(
            Error{ErrorCode::Conflict,
                  QStringLiteral("This node has no TLS, so everybody may do everything, and users cannot be "
                                 "changed. Start it with --tls-cert, --tls-key and --tls-ca first.")});
    const bool isAdmin = m_client->rights.permits(Permission::Administer);
    if (m_access.directory().queuedChanges() >= (isAdmin ? mostQueuedForAdmins : mostQueuedForUsers))
        return m_reply.fail(
            Error{ErrorCode::Unavailable,
                  QStringLiteral("Many changes of users and tokens are waiting. Try again.")});
    const auto answer = std::make_shared<std::optional<QJsonObject>>();
    const auto change = [apply, answer](UserDirectory& directory) {
        answer->reset();
        return apply(directory).transform([&answer](const QJsonObject& made) { *answer = made; });
    };
    m_access.directory().change(change, [self = *this, answer, details](const Result<void>& stored) {
        // A write that has failed may still take effect, so it is recorded too.
        if (AuditLog* audit = self.m_client->audit; audit && *answer) {
            AuditEvent event = self.m_event;
            event.details = details;
            if (!stored)
                event.details.insert(field::error, textOf(errorWordOf(stored.error().code)));
            audit->recordChange(*self.m_client, event);
        }
        stored ? self.m_reply.send(accountAnswer(**answer)) : self.m_reply.fail(stored.error());
    });
}

void showDirectory(AccessControl& access, const HttpReply& reply,
                   std::function<QJsonObject(const UserDirectory&)> show)
{
    access.directory().refresh([&access, reply, show](const Result<void>& read) {
        const UserDirectory* directory = access.directory().usable();
        if (!read)
            reply.fail(read.error());
        else if (!directory)
            reply.fail(Error{ErrorCode::Unavailable, usersUnreadable().message});
        else if (reply.isAwaited())
            reply.send(accountAnswer(show(*directory)));
    });
}

} // namespace ringmaster
