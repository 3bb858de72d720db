// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/users/account_watch.h"

#include "nodecore/protocol/route.h"
#include "ui/session/access/cluster_access.h"

namespace ringmaster {

AccountWatch::AccountWatch(Session& session, QObject* parent)
    : QObject(parent)
    , m_session(session)
{
    m_next.setSingleShot(true);
    m_next.setInterval(std::chrono::seconds(3));
    connect(&m_next, &QTimer::timeout, this, &AccountWatch::refresh);
    if (const ClusterAccess* access = session.source().access()) {
        connect(access, &ClusterAccess::changed, this, &AccountWatch::followSignIn);
        followSignIn();
    }
}

void AccountWatch::setActive(bool isActive)
{
    m_isActive = isActive;
    refresh();
}

void AccountWatch::followSignIn()
{
    const ClusterAccess& access = *m_session.source().access();
    if (access.identity().user != m_accounts.self.user || access.identity().role != m_accounts.self.role) {
        m_accounts = {};
        m_isLoaded = false;
        m_problem.clear();
    }
    m_accounts.self = access.identity();
    m_accounts.ownTokenId = access.login().tokenId;
    refresh();
    Q_EMIT changed();
}

void AccountWatch::refresh()
{
    m_next.stop();
    m_calls = std::make_unique<QObject>();
    const ClusterAccess* access = m_session.source().access();
    if (!m_isActive || access == nullptr || access->state() != ClusterAccess::State::SignedIn)
        return;
    if (m_accounts.self.role != UserRole::Admin) {
        if (m_accounts.hasOwnRecord())
            return askForTokens({m_accounts.self});
        m_isLoaded = true;
        return Q_EMIT changed();
    }
    m_session.source().client().json(route::users, m_calls.get(),
                                     [this](const ClientResult<QJsonObject>& answer) {
                                         const auto users = parsedAnswer(answer, usersFrom);
                                         users ? askForTokens(*users) : finish(users.error().message);
                                     });
}

void AccountWatch::askForTokens(const QList<ClientUser>& users)
{
    m_session.source().client().json(route::tokens, m_calls.get(),
                                     [this, users](const ClientResult<QJsonObject>& answer) {
                                         const auto tokens = parsedAnswer(answer, accessTokensFrom);
                                         if (!tokens)
                                             return finish(tokens.error().message);
                                         m_accounts.users = users;
                                         m_accounts.tokens = *tokens;
                                         m_isLoaded = true;
                                         finish({});
                                     });
}

void AccountWatch::finish(const QString& problem)
{
    m_problem = problem;
    m_next.start();
    Q_EMIT changed();
}

} // namespace ringmaster
