// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/access/cluster_access.h"

#include "nodecore/client/access/access_calls.h"
#include "nodecore/io/httpclient/keyring.h"

#include <QSysInfo>

namespace ringmaster {
namespace {

bool isRefusalOfProof(const ClientError& error)
{
    return error.word == ErrorWord::Unauthenticated || error.tls == TlsProblem::ClientCertificate;
}

// Grants alone allow some keys, but none of the calls that follow a cluster.
QString tooFewRights(const ClientUser& identity)
{
    return ClusterAccess::tr(
               "%1 may not see the state of the cluster. The window needs at least the role reader.")
        .arg(identity.user);
}

Result<QByteArray> authorizationOf(const SignIn& entered)
{
    if (!entered.token.isEmpty())
        return bearerAuthorization(entered.token);
    if (!entered.user.isEmpty() || !entered.password.isEmpty())
        return basicAuthorization(entered.user, entered.password);
    return QByteArray();
}

} // namespace

ClusterAccess::ClusterAccess(const QUrl& seed, QObject* parent)
    : QObject(parent)
    , m_seed(seed)
    , m_nodes{seed}
{
    m_nextCheck.setSingleShot(true);
    m_nextCheck.setInterval(checkEvery);
    connect(&m_nextCheck, &QTimer::timeout, this, &ClusterAccess::check);
}

ClusterAccess::~ClusterAccess()
{
    keyring::remove(m_nodes);
}

void ClusterAccess::start()
{
    use(nullptr);
    m_login = login_store::find(place());
    login_store::loadCredentials(m_login, this, [this](const Result<SharedCredentials>& credentials) {
        if (!credentials)
            return ask(credentials.error().message);
        use(*credentials);
        check();
    });
}

void ClusterAccess::startWith(const CredentialFiles& files)
{
    m_usesOwnFiles = true;
    m_login = {};
    m_login.files = files;
    const Result<SharedCredentials> credentials = Credentials::load(files, {});
    if (credentials) {
        use(*credentials);
        return check();
    }
    m_problem = credentials.error().message;
    Q_EMIT changed();
}

void ClusterAccess::setNodes(const QList<QUrl>& nodes)
{
    const qsizetype before = m_nodes.size();
    for (const QUrl& node : nodes) {
        if (!m_nodes.contains(node))
            m_nodes.append(node);
    }
    keyring::assign(m_nodes.mid(before), m_credentials);
    if (m_checker)
        m_checker->setNodes(m_nodes);
}

void ClusterAccess::use(const SharedCredentials& credentials)
{
    m_credentials = credentials;
    keyring::assign(m_nodes, credentials);
    m_nextCheck.stop();
    m_checker = credentials ? std::make_unique<NodeClient>(m_nodes) : nullptr;
}

void ClusterAccess::check()
{
    askIdentity(*m_checker, this, [this](const ClientResult<ClientUser>& answer) { takeCheck(answer); });
}

void ClusterAccess::takeCheck(const ClientResult<ClientUser>& answer)
{
    const bool mayAsk = !answer && !m_usesOwnFiles;
    if (mayAsk && isRefusalOfProof(answer.error())) {
        const bool hadProof =
            !m_credentials->authorization().isEmpty() || !m_login.files.certificate.isEmpty();
        return ask(hadProof
                       ? tr("The cluster no longer accepts your sign-in. It has expired or was revoked, or "
                            "the user was removed.")
                       : QString());
    }
    if (mayAsk && m_state == State::Connecting && answer.error().tls == TlsProblem::UnknownAuthority)
        return ask(m_login.files.authority.isEmpty() ? QString() : answer.error().message);
    if (answer && answer->role == UserRole::None)
        return ask(tooFewRights(*answer));
    m_nextCheck.start();
    if (m_state == State::SignedIn && (!answer || *answer == m_identity))
        return; // LiveSurvey reports a cluster that does not answer
    m_problem = answer ? QString() : answer.error().message;
    if (answer) {
        m_state = State::SignedIn;
        m_identity = *answer;
    }
    Q_EMIT changed();
}

void ClusterAccess::ask(const QString& problem)
{
    use(nullptr);
    m_attempt.reset();
    m_usesOwnFiles = false;
    m_state = State::Asking;
    m_problem = problem;
    m_identity = {};
    Q_EMIT changed();
}

void ClusterAccess::signIn(const SignIn& entered)
{
    const Result<SharedCredentials> credentials = authorizationOf(entered).and_then(
        [&](const QByteArray& authorization) { return Credentials::load(entered.files, authorization); });
    if (!credentials)
        return ask(credentials.error().message);
    m_attempt = std::make_unique<NodeClient>(m_nodes);
    m_attempt->setCredentials(*credentials);
    askIdentity(*m_attempt, this, [this, entered](const ClientResult<ClientUser>& identity) {
        if (!identity)
            return refuseSignIn(entered, identity.error());
        if (identity->role == UserRole::None)
            return ask(tooFewRights(*identity));
        if (!entered.user.isEmpty())
            return exchangePassword(entered, *identity);
        Login login;
        login.files = entered.files;
        finishSignIn(login, entered.token, *identity);
    });
    m_problem.clear();
    Q_EMIT changed();
}

void ClusterAccess::exchangePassword(const SignIn& entered, const ClientUser& identity)
{
    const TokenWish wish{.user = {},
                         .lifetime = tokenLifetime,
                         .label = QStringLiteral("window on %1").arg(QSysInfo::machineHostName().left(40))};
    createToken(*m_attempt, wish, this, [this, entered, identity](const ClientResult<ClientToken>& token) {
        if (!token)
            return refuseSignIn(entered, token.error());
        Login login;
        login.files = entered.files;
        login.user = entered.user;
        login.tokenId = token->id;
        finishSignIn(login, token->secret, identity);
    });
}

void ClusterAccess::finishSignIn(const Login& login, const QString& token, const ClientUser& identity)
{
    const Result<SharedCredentials> credentials =
        Credentials::load(login.files, bearerAuthorization(token).value_or(QByteArray()));
    if (!credentials)
        return ask(credentials.error().message);
    login_store::save(place(), login, token, this, [this] {
        m_login = login_store::find(place());
        Q_EMIT changed();
        Q_EMIT said(storageWords(m_login));
    });
    m_login = login;
    m_attempt.reset();
    use(*credentials);
    m_nextCheck.start();
    m_state = State::SignedIn;
    m_identity = identity;
    Q_EMIT changed();
}

void ClusterAccess::refuseSignIn(const SignIn& entered, const ClientError& error)
{
    if (error.tls == TlsProblem::UnknownAuthority)
        return ask(
            entered.files.authority.isEmpty()
                ? tr("This machine does not know the cluster's authority. Choose its certificate, ca.crt.")
                : tr("The node's certificate is not from this authority, so nothing was sent to it."));
    if (error.word != ErrorWord::Unauthenticated)
        return ask(error.message);
    ask(!entered.user.isEmpty()    ? tr("The user or the password is wrong.")
        : !entered.token.isEmpty() ? tr("This access token is wrong, has expired or was revoked.")
        : !entered.files.certificate.isEmpty()
            ? tr("This certificate names no user of the cluster, or a name that was once removed.")
            : tr("The cluster wants to know who you are."));
}

void ClusterAccess::cancelSignIn()
{
    ask({});
}

void ClusterAccess::signOut()
{
    if (m_state != State::SignedIn)
        return;
    if (!m_login.tokenId.isEmpty()) {
        auto* client = new NodeClient(m_nodes, this);
        client->setCredentials(m_credentials);
        revokeToken(
            *client, m_login.tokenId, this,
            [this, client, id = m_login.tokenId](const ClientResult<QJsonObject>& answer) {
                client->deleteLater();
                if (!answer && !isRefusalOfProof(answer.error()))
                    Q_EMIT said(
                        tr("The access token is forgotten here, but still valid. Revoke it with: ringctl "
                           "token revoke %1")
                            .arg(id));
            });
    }
    Login rest;
    rest.files.authority = m_login.files.authority;
    rest.user = m_login.user;
    m_login = rest;
    login_store::save(place(), m_login);
    ask({});
}

void ClusterAccess::switchUser(const QString& user, const QString& password)
{
    m_login.user = user;
    signOut();
    if (!password.isEmpty())
        signIn({.files = m_login.files, .user = user, .password = password});
}

QString storageWords(const Login& login)
{
    switch (login.storage) {
    case TokenStorage::KeyStore:
        return ClusterAccess::tr("Your access token is kept in the system's key store.");
    case TokenStorage::File:
        return ClusterAccess::tr(
                   "This system has no key store, so your access token is kept in a file that only you "
                   "can read: %1")
            .arg(login_store::tokenFile(login));
    case TokenStorage::None:
        break;
    }
    return login.files.certificate.isEmpty()
               ? ClusterAccess::tr("No access token is kept on this machine.")
               : ClusterAccess::tr("You are signed in with the certificate %1").arg(login.files.certificate);
}

} // namespace ringmaster
