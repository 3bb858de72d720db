// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/forget_login.h"

#include "nodecore/client/access/access_calls.h"
#include "ui/session/access/login_store.h"

#include <QCoreApplication>

namespace ringmaster {

namespace {

QString forgetText(const char* text)
{
    return QCoreApplication::translate("ForgetLogin", text);
}

QString notRevokedWords(const QString& place, const Login& login, const QString& why)
{
    return forgetText("%1 is forgotten, but the window's access token could not be revoked there. %2 It "
                      "stays valid until it expires, or until %3 or an admin runs: ringctl token revoke %4")
        .arg(place, why, login.user, login.tokenId);
}

} // namespace

void forgetLogin(const QString& place, const QList<QUrl>& nodes, QObject* context,
                 std::function<void(const QString& message)> done)
{
    const Login login = login_store::find(place);
    if (login.tokenId.isEmpty())
        return login_store::forget(place);
    login_store::loadCredentials(login, context, [=](const Result<SharedCredentials>& credentials) {
        login_store::forget(place);
        if (!credentials || (*credentials)->authorization().isEmpty())
            return done(notRevokedWords(place, login,
                                        credentials ? forgetText("It cannot be read on this machine.")
                                                    : credentials.error().message));
        auto* client = new NodeClient(nodes, context);
        client->setCredentials(*credentials);
        revokeToken(*client, login.tokenId, context, [=](const ClientResult<QJsonObject>& answer) {
            client->deleteLater();
            const bool isInvalid = answer || answer.error().word == ErrorWord::Unauthenticated;
            done(isInvalid
                     ? forgetText("%1 is forgotten, and the window's access token there is no longer valid.")
                           .arg(place)
                     : notRevokedWords(place, login, answer.error().message));
        });
    });
}

} // namespace ringmaster
