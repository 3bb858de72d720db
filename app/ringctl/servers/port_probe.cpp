// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/servers/port_probe.h"

#include "app/common/interrupt.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/standard_output.h"
#include "nodecore/io/stream/address.h"

#include <QEventLoop>
#include <QNetworkDatagram>
#include <QNetworkProxy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>
#include <QUdpSocket>
#include <QUuid>

#include <chrono>
#include <optional>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 longestProbeDatagram = 512;
constexpr uint mostProbeSeconds = 3600;
constexpr std::chrono::milliseconds probeInterval{100};

struct ProbedPort {
    QString text; // as it was given
    bool isTcp = true;
    HostPort address;
};

std::optional<ProbedPort> parseProbedPort(const QString& text)
{
    const QString protocol = text.section(u':', 0, 0);
    const Result<HostPort> address = HostPort::parse(text.section(u':', 1));
    if ((protocol != "tcp"_L1 && protocol != "udp"_L1) || !address || address->port == 0)
        return std::nullopt;
    return ProbedPort{.text = text, .isTcp = protocol == "tcp"_L1, .address = *address};
}

Result<void> acceptProbes(const QHostAddress& address, quint16 port, QObject& owner)
{
    auto* server = new QTcpServer(&owner);
    QObject::connect(server, &QTcpServer::newConnection, server, [server] {
        while (QTcpSocket* socket = server->nextPendingConnection())
            socket->deleteLater();
    });
    if (!server->listen(address, port))
        return failure(ErrorCode::Unavailable, server->errorString());
    return {};
}

Result<void> echoProbes(const QHostAddress& address, quint16 port, QObject& owner)
{
    auto* socket = new QUdpSocket(&owner);
    QObject::connect(socket, &QUdpSocket::readyRead, socket, [socket] {
        // The reply leaves from the address that was asked, also if the server has several.
        const QNetworkDatagram probe = socket->receiveDatagram(longestProbeDatagram);
        if (probe.isValid())
            socket->writeDatagram(probe.data(), probe.senderAddress(),
                                  static_cast<quint16>(probe.senderPort()));
    });
    if (!socket->bind(address, port, QAbstractSocket::DontShareAddress))
        return failure(ErrorCode::Unavailable, socket->errorString());
    return {};
}

ExitCode listenForProbes(const QList<ProbedPort>& ports, std::chrono::seconds time)
{
    QEventLoop loop;
    const cli::Interrupt interrupt;
    for (const ProbedPort& port : ports) {
        const Result<void> listening = port.address.resolved().and_then([&](const QHostAddress& address) {
            return (port.isTcp ? acceptProbes : echoProbes)(address, port.address.port, loop);
        });
        if (!listening) {
            print(u"cannot-listen %1 %2"_s.arg(port.text, listening.error().message));
            return ExitCode::Failed;
        }
    }
    print(u"listening"_s);
    flushOutput();
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &loop, &QEventLoop::quit);
    QTimer::singleShot(time, Qt::PreciseTimer, &loop, &QEventLoop::quit);
    loop.exec();
    return ExitCode::Ok;
}

// Tries the port again and again until it has answered, and then calls `answered`.
void probePort(const ProbedPort& port, QObject& owner, const std::function<void()>& answered)
{
    auto* timer = new QTimer(&owner);
    QAbstractSocket* socket = nullptr;
    if (port.isTcp)
        socket = new QTcpSocket(timer);
    else
        socket = new QUdpSocket(timer);
    const QByteArray token = QUuid::createUuid().toByteArray();
    const auto succeed = [timer, answered] {
        timer->stop();
        answered();
    };
    if (port.isTcp)
        QObject::connect(socket, &QAbstractSocket::connected, timer, succeed);
    QObject::connect(socket, &QAbstractSocket::readyRead, timer, [socket, token, succeed] {
        if (socket->read(longestProbeDatagram) == token)
            succeed();
    });
    QObject::connect(socket, &QAbstractSocket::errorOccurred, socket, &QAbstractSocket::abort,
                     Qt::QueuedConnection);
    const auto attempt = [socket, port, token] {
        if (socket->state() == QAbstractSocket::UnconnectedState)
            socket->connectToHost(port.address.host, port.address.port);
        if (!port.isTcp && socket->state() == QAbstractSocket::ConnectedState)
            socket->write(token);
    };
    QObject::connect(timer, &QTimer::timeout, timer, attempt);
    timer->start(probeInterval);
    QTimer::singleShot(0, timer, attempt);
}

ExitCode reachPorts(const QList<ProbedPort>& ports, std::chrono::seconds time)
{
    QStringList silent;
    QEventLoop loop;
    for (const ProbedPort& port : ports) {
        silent.append(port.text);
        probePort(port, loop, [&silent, &loop, text = port.text] {
            silent.removeAll(text);
            if (silent.isEmpty())
                loop.quit();
        });
    }
    QTimer::singleShot(time, Qt::PreciseTimer, &loop, &QEventLoop::quit);
    if (!ports.isEmpty())
        loop.exec();
    for (const QString& text : std::as_const(silent))
        print(u"unreachable "_s + text);
    return ExitCode::Ok;
}

} // namespace

ExitCode runPortProbe(const QStringList& arguments)
{
    const QString action = arguments.value(0);
    const uint seconds = arguments.value(1).toUInt();
    if ((action != "listen"_L1 && action != "reach"_L1) || seconds == 0 || seconds > mostProbeSeconds)
        return fail(ExitCode::Usage, u"usage"_s,
                    u"Write: ringctl __ports listen|reach SECONDS ENDPOINT..., with 1 to 3600 seconds."_s,
                    false);
    QList<ProbedPort> ports;
    for (const QString& text : arguments.mid(2)) {
        const std::optional<ProbedPort> port = parseProbedPort(text);
        if (!port)
            return fail(ExitCode::Usage, u"usage"_s,
                        u"\"%1\" is neither tcp:HOST:PORT nor udp:HOST:PORT."_s.arg(text), false);
        ports.append(*port);
    }
    QNetworkProxy::setApplicationProxy(QNetworkProxy::NoProxy); // nodes use none between them
    return (action == "listen"_L1 ? listenForProbes : reachPorts)(ports, std::chrono::seconds(seconds));
}

} // namespace ringmaster::ctl
