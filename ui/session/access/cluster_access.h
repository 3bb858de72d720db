// SPDX-License-Identifier: GPL-3.0-or-later
// Who the window is for a closed cluster. Signs in with the saved login, asks the user if there is none, and
// asks again when the cluster no longer accepts it. GUI thread.
//
// Puts the credentials into the keyring for all nodes of the cluster, so no other part of the window handles
// them. While the user is asked, the keyring lets no request out.
#pragma once

#include "nodecore/client/access/access_json.h"
#include "ui/session/access/login_store.h"

#include <QTimer>

namespace ringmaster {

// What the user has entered: a user with a password, a token, or files with a certificate. With none of
// them the window is anonymous, which some clusters allow.
struct SignIn {
    CredentialFiles files = {};
    QString user = {};
    QString password = {};
    QString token = {};
};

class ClusterAccess : public QObject {
    Q_OBJECT
public:
    enum class State {
        Connecting, // no node has accepted or refused the saved login yet
        Asking,     // the user must sign in
        SignedIn,
    };

    // The lifetime of the token that replaces a password.
    static constexpr std::chrono::days tokenLifetime{30};
    static constexpr std::chrono::seconds checkEvery{2};

    // seed: the https address of a node.
    explicit ClusterAccess(const QUrl& seed, QObject* parent = nullptr);
    ~ClusterAccess() override;

    void start();
    // Instead of start(): signs in with a certificate that the window manages itself, and never asks the user
    // until signOut(). Call it again after the files have changed.
    void startWith(const CredentialFiles& files);
    bool usesOwnFiles() const { return m_usesOwnFiles; }
    // The cluster's members have these addresses.
    void setNodes(const QList<QUrl>& nodes);
    // Only while Asking. SignedIn follows, or another problem().
    void signIn(const SignIn& entered);
    void cancelSignIn();
    // Forgets the token or certificate, and revokes a token that the window has created.
    void signOut();
    // Signs out, and signs in as this user. Without a password, the user is asked for it.
    void switchUser(const QString& user, const QString& password);

    State state() const { return m_state; }
    bool isSigningIn() const { return m_attempt != nullptr; }
    // For people: why no node answers, why the user is asked again, or why signing in has failed. May be
    // empty.
    QString problem() const { return m_problem; }
    const Login& login() const { return m_login; }
    const ClientUser& identity() const { return m_identity; } // while SignedIn
    QString place() const { return m_seed.toString(); }

Q_SIGNALS:
    void changed();
    // A sentence for the status line.
    void said(const QString& message);

private:
    void use(const SharedCredentials& credentials);
    void check();
    void takeCheck(const ClientResult<ClientUser>& answer);
    void ask(const QString& problem);
    void exchangePassword(const SignIn& entered, const ClientUser& identity);
    void finishSignIn(const Login& login, const QString& token, const ClientUser& identity);
    void refuseSignIn(const SignIn& entered, const ClientError& error);

    QUrl m_seed;
    QList<QUrl> m_nodes; // all that were ever listed, beginning with the seed
    State m_state = State::Connecting;
    bool m_usesOwnFiles = false; // since startWith()
    QString m_problem;
    Login m_login;
    ClientUser m_identity;
    SharedCredentials m_credentials;       // null unless they may be used
    std::unique_ptr<NodeClient> m_checker; // asks who the window is; exists with the credentials
    std::unique_ptr<NodeClient> m_attempt; // while the user signs in
    QTimer m_nextCheck;
};

// Says where the proof of the login is kept, in one sentence.
QString storageWords(const Login& login);

} // namespace ringmaster
