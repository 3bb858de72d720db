// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/ports.h"

#include "nodecore/io/os/sockets.h"

#include <QRandomGenerator>
#include <QTcpServer>
#include <QUrl>

namespace ringmaster {

namespace {

bool isFree(int port)
{
    QTcpServer server;
    return server.listen(QHostAddress::LocalHost, static_cast<quint16>(port));
}

} // namespace

QList<int> freePorts(int count)
{
    constexpr int choice = lastChosenPort - firstChosenPort + 1;
    // A random start seldom meets the ports of a stopped cluster.
    const int begin = QRandomGenerator::global()->bounded(choice);
    QList<int> ports;
    for (int i = 0; i < choice && ports.size() < count; ++i) {
        const int port = firstChosenPort + (begin + i) % choice;
        if (isFree(port) && claimName("ringmaster-port-" + QByteArray::number(port)))
            ports.append(port);
    }
    return ports;
}

int freePortFrom(int port, const QList<int>& except)
{
    while (port <= lastPort && (except.contains(port) || !isFree(port)))
        ++port;
    return port <= lastPort ? port : 0;
}

bool canListen(const QString& address)
{
    const QUrl url(QStringLiteral("tcp://") + address);
    const QHostAddress host(url.host() == QStringLiteral("localhost") ? QStringLiteral("127.0.0.1")
                                                                      : url.host());
    QTcpServer server;
    return host.isNull() || server.listen(host, static_cast<quint16>(url.port(0)));
}

} // namespace ringmaster
