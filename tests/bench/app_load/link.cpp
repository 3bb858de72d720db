// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/app_load/link.h"

#include "nodecore/io/tls/key_exchange.h"

#include <QCoreApplication>
#include <QHostAddress>
#include <QSslConfiguration>

#include <algorithm>
#include <utility>

namespace ringmaster::bench {

Link::Link(const Options& options)
{
    if (options.authority.isEmpty()) {
        m_socket.connectToHost(QHostAddress::LocalHost, options.port);
        m_socket.waitForConnected();
    } else {
        QSslConfiguration tls = m_socket.sslConfiguration();
        tls.setCaCertificates(QSslCertificate::fromPath(options.authority));
        tls.setBackendConfigurationOption("Groups", QByteArray(keyExchangeGroups));
        m_socket.setSslConfiguration(tls);
        m_socket.connectToHostEncrypted(QStringLiteral("127.0.0.1"), options.port);
        m_socket.waitForEncrypted();
    }
    m_socket.setSocketOption(QAbstractSocket::LowDelayOption, 1);
    QObject::connect(&m_socket, &QSslSocket::readyRead, &m_socket, [this] { read(); });
}

void Link::send(const QByteArray& request, Reader reader)
{
    m_reader = std::move(reader);
    m_socket.write(request);
    m_socket.flush();
}

void Link::read()
{
    m_received += m_socket.readAll();
    Reader reader = std::exchange(m_reader, nullptr);
    if (reader && reader(m_received))
        m_received.clear();
    else
        m_reader = std::move(reader);
}

Links openLinks(const Options& options)
{
    Links links(static_cast<size_t>(options.clients));
    std::ranges::generate(links, [&options] { return std::make_unique<Link>(options); });
    return links;
}

bool awaitAnswers(const Links& links)
{
    while (std::ranges::all_of(links, &Link::isOpen)) {
        if (std::ranges::none_of(links, &Link::isWaiting))
            return true;
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }
    return false;
}

} // namespace ringmaster::bench
