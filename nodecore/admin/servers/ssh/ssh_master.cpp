// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/ssh/ssh_master.h"

#include "nodecore/admin/servers/ssh/ssh.h"
#include "nodecore/io/httpclient/node_request.h"
#include "nodecore/io/httpclient/tunnels.h"

#include <QElapsedTimer>
#include <QFile>
#include <QFileInfo>
#include <QTcpServer>

#include <csignal>

namespace ringmaster {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr qint64 longestSshLog = qint64{64} * 1024;
constexpr qint64 trimmedSshLog = qint64{16} * 1024;
constexpr int sshAttempts = 4;
// For a login that waits for something else than the network, such as a touch of a security key.
constexpr std::chrono::seconds longestSshLogin = 60s;
// For a host that decides on a login. sshd itself gives up after its LoginGraceTime, by default two minutes.
constexpr std::chrono::seconds longestSshApproval = 10min;
constexpr std::chrono::seconds sshKeepAliveInterval = 2s;
constexpr int mostUnansweredKeepAlives = 4;

QStringList sshConfigOption(const QString& file)
{
    return file.isEmpty() ? QStringList() : QStringList{u"-F"_s, file};
}

QString forwardingTarget(const QUrl& node)
{
    return u"[%1]:%2"_s.arg(node.host(QUrl::FullyEncoded), QString::number(originOf(node).port()));
}

QString forwardingOption(const QUrl& node, quint16 port)
{
    return u"-L%1:%2:%3"_s.arg(tunnels::entranceHost, QString::number(port), forwardingTarget(node));
}

// The system chooses, so the port is none of those that freePorts() gives to nodes.
quint16 freeTunnelPort()
{
    QTcpServer listener;
    return listener.listen(QHostAddress(QString(tunnels::entranceHost))) ? listener.serverPort() : 0;
}

// With "StrictHostKeyChecking no", ssh only warns of a changed key.
bool reportsChangedHostKey(const QString& log)
{
    return log.contains("HOST IDENTIFICATION HAS CHANGED"_L1);
}

// sshd drops connections while too many wait for their login (MaxStartups), and one whose user answers late.
bool reportsDroppedLogin(const QString& log)
{
    return !isRefusalBySsh(log) && !reportsChangedHostKey(log) && !log.contains("open failed"_L1) &&
           !log.contains("ssh: "_L1) && !log.contains("verification failed"_L1) &&
           (log.contains("Connection closed by"_L1) || log.contains("Connection reset by"_L1) ||
            log.contains("Broken pipe"_L1));
}

// Shows what the hosts say during one login, and that a host takes long to decide.
class LoginNotices {
public:
    LoginNotices(SshAnswers& answers, QString server)
        : m_answers(answers)
        , m_server(std::move(server))
    {
        m_sinceNews.start();
    }

    // The user has answered a question, which may have taken any time.
    void restart() { m_sinceNews.start(); }

    void showAll(const SshLog& log)
    {
        for (const SshLog::Banner& banner : log.banners)
            m_answers.tell({.server = m_server, .text = banner.text, .isOfJumpHost = banner.isOfJumpHost});
    }

    void show(const SshLog& log)
    {
        constexpr qint64 bannerSettlesMs = 300;
        constexpr qint64 slowDecisionMs = 5000;
        if (log.banners != m_banners || !log.isAuthenticating)
            m_sinceNews.start();
        m_banners = log.banners;
        // A host may show a link in its banner, and then wait until the user has opened it.
        if (!log.endsInBanner() || m_sinceNews.hasExpired(bannerSettlesMs))
            showAll(log);
        if (m_sinceNews.hasExpired(slowDecisionMs))
            m_answers.tell({.kind = SshNotice::Kind::Waiting,
                            .server = m_server,
                            .text = u"The login to %1 is not decided yet. It may need your approval, as on a "
                                    "phone."_s.arg(m_server)});
    }

private:
    SshAnswers& m_answers;
    QString m_server;
    QList<SshLog::Banner> m_banners;
    QElapsedTimer m_sinceNews;
};

} // namespace

int SshRoute::jumpHosts() const
{
    if (!jumpHost.isEmpty())
        return static_cast<int>(jumpHost.count(u',')) + 1;
    return proxy.contains("ssh "_L1) ? 1 : 0;
}

// ssh reports these settings before it replaces %h and %n by the server's name. A ProxyCommand has one of
// them for the target; any other may choose the jump host.
QString SshRoute::proxyKey() const
{
    const qsizetype names = proxy.count("%h"_L1) + proxy.count("%n"_L1);
    return names > (jumpHost.isEmpty() ? 1 : 0) ? proxy + u' ' + server : proxy;
}

Result<SshRoute> findSshRoute(const SshFolder& folder, const QString& server, const QString& configFile,
                              const std::stop_token& stop)
{
    const ChildOutcome settings =
        runChild(folder.command(sshConfigOption(configFile) + QStringList{u"-G"_s, u"-T"_s, u"--"_s, server}),
                 30s, stop);
    if (stop.stop_requested())
        return std::unexpected(sshStopped(server));
    if (settings.exitCode != 0)
        return std::unexpected(sshProblem(server, settings.exitCode ? settings.errors : u"timed out"_s));
    SshRoute route{.server = server, .configFile = configFile};
    route.hasOldSsh = !settings.output.contains("\nforkafterauthentication "_L1);
    for (const QString& line : settings.output.split(u'\n')) {
        const QString name = line.section(u' ', 0, 0);
        const QString value = line.section(u' ', 1);
        if (name == "hostname"_L1)
            route.hostName = value;
        if (name == "proxyjump"_L1)
            route.jumpHost = value;
        if (name == "proxyjump"_L1 || name == "proxycommand"_L1)
            route.proxy = value;
        if (name == "connecttimeout"_L1)
            route.connectTimeout = std::chrono::seconds(value.toInt());
    }
    return route;
}

SshMaster::SshMaster(SshFolder& folder, QString server)
    : m_folder(folder)
    , m_server(std::move(server))
    , m_socket(folder.newPath())
{}

SshMaster::~SshMaster()
{
    m_watcher = {};
    m_killer.reset();
    m_ssh.reset();
    QFile::remove(m_socket);
    QFile::remove(logFile());
}

Result<std::shared_ptr<SshMaster>> SshMaster::logIn(SshFolder& folder, SshAnswers& answers,
                                                    const SshRoute& route, const LogObserver& observe,
                                                    const std::stop_token& stop)
{
    for (int attempt = 1;; ++attempt) {
        std::shared_ptr<SshMaster> master(new SshMaster(folder, route.server));
        const Result<void> login = master->attemptLogin(answers, route, observe, stop);
        if (login) {
            master->m_watcher = std::jthread(
                [watched = master.get()](const std::stop_token& end) { watched->watchConnection(end); });
            return master;
        }
        if (attempt == sshAttempts || master->isAlive() || !reportsDroppedLogin(master->log().messages))
            return std::unexpected(login.error());
        if (!pauseUnlessStopped(attempt * 300ms, stop))
            return std::unexpected(sshStopped(route.server));
    }
}

Result<void> SshMaster::attemptLogin(SshAnswers& answers, const SshRoute& route, const LogObserver& observe,
                                     const std::stop_token& stop)
{
    AskpassPipes pipes(m_socket);
    if (!pipes.isOpen())
        return failure(
            ErrorCode::Unavailable,
            u"The login to %1 needs two pipes at %2, which cannot be made."_s.arg(m_server, m_socket));
    if (const Result<void> started = start(route); !started)
        return started;
    SshDialogue dialogue{.server = m_server, .proxy = route.proxy};
    Result<void> login = awaitLogin(pipes, answers, dialogue, route, observe, stop);
    if (login || isAlive() || !isRefusalBySsh(log().messages)) {
        // If the pipes closed first, ssh would send an empty password.
        if (!login && isAlive()) {
            m_killer.reset();
            m_ssh.reset();
            QFile::remove(logFile());
        }
        answers.noteEnd(dialogue);
        return login;
    }
    if (dialogue.hasSkippedKey)
        login =
            failure(ErrorCode::Unavailable,
                    u"The key for %1 needs its passphrase, and nobody can be asked. Run this in a terminal, "
                    "or load the key with \"ssh-add\"."_s.arg(m_server));
    answers.noteRefusal(dialogue, login.error());
    return login;
}

Result<void> SshMaster::start(const SshRoute& route)
{
    // Through a jump host, ConnectTimeout would go on counting while the user answers the jump host's
    // questions. awaitLogin() has a deadline instead.
    const std::chrono::seconds connectTimeout = !route.proxy.isEmpty()      ? 24h
                                                : route.connectTimeout > 0s ? route.connectTimeout
                                                                            : 10s;
    // The user's settings are meant for a terminal. They may name a command, or forward ports that are taken.
    QStringList options =
        u"-N -T -a -x -oControlMaster=yes -oControlPersist=no "
        "-oRemoteCommand=none -oClearAllForwardings=yes -oTunnel=no -oPermitLocalCommand=no -oLogLevel=INFO "
        "-oServerAliveInterval=%1 -oServerAliveCountMax=%2 -oConnectTimeout=%3"_s
            .arg(sshKeepAliveInterval.count())
            .arg((route.hasOldSsh ? longestSshLogin : longestSshApproval) / sshKeepAliveInterval)
            .arg(connectTimeout.count())
            .split(u' ');
    const QString logOption = route.hasOldSsh ? QString() : sshPacketLogOption();
    if (!route.hasOldSsh)
        options << u"-oForkAfterAuthentication=no"_s << logOption;
    ChildCommand command = m_folder.loginCommand(sshConfigOption(route.configFile) + options +
                                                     QStringList{u"-S"_s, m_socket, u"--"_s, m_server},
                                                 m_socket, logOption);
    command.errorFile = logFile();
    auto ssh = ChildProcess::start(command);
    if (!ssh)
        return std::unexpected(ssh.error());
    auto killer = runAfterThisProcess(u"kill -s TERM -- \"-$1\""_s, QString::number((*ssh)->pid()));
    if (!killer)
        return std::unexpected(killer.error());
    m_ssh = std::move(*ssh);
    m_killer = std::move(*killer);
    return {};
}

Result<void> SshMaster::awaitLogin(AskpassPipes& pipes, SshAnswers& answers, SshDialogue& dialogue,
                                   const SshRoute& route, const LogObserver& observe,
                                   const std::stop_token& stop) const
{
    const std::chrono::seconds timeout =
        std::max(route.connectTimeout, route.proxy.isEmpty() ? longestSshLogin : 20s);
    QDeadlineTimer deadline(timeout);
    QDeadlineTimer approval(longestSshApproval);
    LoginNotices notices(answers, m_server);
    while (!stop.stop_requested()) {
        const std::optional<SshPrompt> prompt = pipes.nextPrompt(10ms);
        const bool isLoggedIn = QFileInfo::exists(m_socket); // ssh listens only after the login
        const bool hasEnded = !isAlive();
        const SshLog logged = log();
        observe(logged);
        notices.show(logged);
        if (reportsChangedHostKey(logged.messages) && (hasEnded || !logged.endsInBanner())) {
            const bool isOfJumpHost = route.jumpHosts() == 1 && !route.jumpHost.isEmpty() &&
                                      !route.hasOldSsh && !logged.hasReachedServer;
            std::ignore = pauseUnlessStopped(100ms, stop); // ssh is still writing the rest
            return std::unexpected(sshProblem(isOfJumpHost ? route.jumpHost : m_server, log().messages));
        }
        if (hasEnded)
            return std::unexpected(sshProblem(m_server, logged.messages));
        if (isLoggedIn)
            return {};
        if (prompt && prompt->isNotice) {
            answers.tell({.server = m_server, .text = prompt->text, .isOfJumpHost = prompt->isOfJumpHost});
            deadline.setRemainingTime(std::max(timeout, longestSshLogin));
        } else if (prompt) {
            if (prompt->text.contains("keys of different type are already known"_L1))
                return std::unexpected(sshProblem(m_server, u"HOST IDENTIFICATION HAS CHANGED"_s));
            notices.showAll(logged);
            const Result<QString> answer = answers.answer(dialogue, *prompt, stop);
            if (!answer)
                return std::unexpected(answer.error());
            pipes.answer(*answer);
            notices.restart();
            deadline.setRemainingTime(timeout);
            approval.setRemainingTime(longestSshApproval);
        } else if (logged.isAuthenticating && !approval.hasExpired()) {
            deadline = std::max(deadline, QDeadlineTimer(timeout));
        } else if (deadline.hasExpired()) {
            return std::unexpected(sshProblem(m_server, u"timed out"_s));
        }
    }
    return std::unexpected(sshStopped(m_server));
}

// Also keeps the log short: ssh adds each keep-alive, and each connection that a tunnel could not make.
void SshMaster::watchConnection(const std::stop_token& stop) const
{
    while (pauseUnlessStopped(sshKeepAliveInterval / 2, stop) && isAlive()) {
        const int unanswered = log().unansweredKeepAlives;
        if (unanswered > mostUnansweredKeepAlives)
            ::kill(-static_cast<pid_t>(m_ssh->pid()), SIGTERM); // with the ssh of a jump host
        if (unanswered == 0 && QFileInfo(logFile()).size() > trimmedSshLog)
            QFile::resize(logFile(), 0);
    }
}

bool SshMaster::isAlive() const
{
    return m_ssh && !m_ssh->exitCode();
}

// If the master does not serve it, ssh connects by itself. The ProxyCommand makes that fail.
ChildCommand SshMaster::clientCommand(const QStringList& options) const
{
    return m_folder.command(QStringList{u"-Fnone"_s, u"-oProxyCommand=false"_s, u"-T"_s, u"-S"_s, m_socket} +
                            options + QStringList{u"--"_s, u"server"_s});
}

ChildCommand SshMaster::sessionCommand(const QString& commandLine) const
{
    ChildCommand command = clientCommand({});
    command.words.append(commandLine);
    return command;
}

Result<quint16> SshMaster::forward(const QUrl& node, const std::stop_token& stop) const
{
    if (forbidsForwarding(node, stop))
        return failure(
            ErrorCode::Unavailable,
            u"%1 allows no tunnel to %2. Set \"AllowTcpForwarding yes\" in its sshd_config, or open "
            "that port to this machine."_s.arg(m_server, node.authority()));
    ChildOutcome outcome;
    // Another program may take the port before ssh does.
    for (int attempt = 0; attempt < sshAttempts && !stop.stop_requested(); ++attempt) {
        const quint16 port = freeTunnelPort();
        outcome = runChild(clientCommand({u"-Oforward"_s, forwardingOption(node, port)}), 10s, stop);
        if (outcome.exitCode == 0)
            return port;
    }
    if (stop.stop_requested())
        return std::unexpected(sshStopped(m_server));
    return failure(ErrorCode::Unavailable, u"ssh could not open a tunnel through %1. It says: %2"_s.arg(
                                               m_server, lastLineOfSsh(outcome.errors)));
}

// sshd is asked only when a connection is made, and only the master learns why sshd refuses it.
bool SshMaster::forbidsForwarding(const QUrl& node, const std::stop_token& stop) const
{
    const auto refusals = [this] { return log().messages.count("administratively prohibited"_L1); };
    const qsizetype before = refusals();
    return runChild(clientCommand({u"-W"_s, forwardingTarget(node)}), 2s, stop).exitCode != 0 &&
           refusals() > before;
}

void SshMaster::cancelForward(const QUrl& node, quint16 port) const
{
    runChild(clientCommand({u"-Ocancel"_s, forwardingOption(node, port)}), 2s, {});
}

QString SshMaster::logFile() const
{
    return m_socket + u".log"_s;
}

SshLog SshMaster::log() const
{
    QFile file(logFile());
    if (!file.open(QIODevice::ReadOnly) || !file.seek(std::max<qint64>(0, file.size() - longestSshLog)))
        return {};
    return SshLog::parse(QString::fromUtf8(file.read(longestSshLog)), m_ssh ? m_ssh->pid() : 0);
}

} // namespace ringmaster
