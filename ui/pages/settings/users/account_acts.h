// SPDX-License-Identifier: GPL-3.0-or-later
// The acts of the panel of the users. Each asks the user, calls the cluster, and says how that has ended. GUI
// thread.
#pragma once

#include "ui/pages/page.h"
#include "ui/pages/settings/users/account_watch.h"

class QLineEdit;

namespace ringmaster {

class AccountPrompt;
struct TokenWish;

// REQUIRES for all acts: the cluster is closed.
class AccountActs : public QObject {
    Q_OBJECT
public:
    // watch and page: must outlive the acts. The page is the parent of their dialogs.
    AccountActs(const PageContext& context, AccountWatch& watch, QWidget* page);

    void addUser();
    void changeUser(const ClientUser& user);
    void askToRemove(const ClientUser& user);
    void addGrant(const QString& user);
    void askToRemove(const QString& user, const ClientGrant& grant);
    // user: is offered as the owner.
    void addToken(const QString& user);
    void askToRevoke(const ClientToken& token);
    void askToSignInAs(const QString& user);
    void changePassword();

Q_SIGNALS:
    void userAdded(const QString& name);
    // A change without a form has failed.
    void failed(const QString& problem);

private:
    ClusterSource& source() const { return m_context.session.source(); }
    // Returns a callback that closes the prompt and says `success`, or shows the error. prompt: may be null,
    // and may close before the answer.
    ClientCallback<QJsonObject> report(AccountPrompt* prompt, const QString& success,
                                       const std::function<void()>& then = {});
    // password: proves who the user is, instead of the window's sign-in; may be null.
    void makeToken(AccountPrompt& prompt, const TokenWish& wish, QLineEdit* password);

    PageContext m_context;
    AccountWatch& m_watch;
    QWidget* m_page;
};

} // namespace ringmaster
