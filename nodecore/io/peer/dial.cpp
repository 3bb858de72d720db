// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/peer/dial.h"

#include "nodecore/io/stream/address.h"
#include "nodecore/io/stream/name_lookup.h"
#include "nodecore/io/stream/socket.h"

#include <unistd.h>

namespace ringmaster {

PeerDial::PeerDial(const QString& address, Duration timeout, QObject* parent)
    : QObject(parent)
    , m_lastError(QStringLiteral("the host name cannot be resolved"))
{
    m_deadline.setSingleShot(true);
    connect(&m_deadline, &QTimer::timeout, this, [this] { finish(-1, QStringLiteral("no answer in time")); });
    m_deadline.start(std::chrono::duration_cast<std::chrono::milliseconds>(timeout));

    const auto target = HostPort::parse(address);
    if (!target) {
        m_lastError = target.error().message;
        QTimer::singleShot(0, this, &PeerDial::tryNext);
        return;
    }
    m_port = target->port;
    lookUpName(target->host, this, [this](const HostAddresses& addresses) {
        m_candidates = addresses.value_or(QList<QHostAddress>());
        tryNext();
    });
}

PeerDial::~PeerDial()
{
    m_notifier.reset();
    if (m_descriptor >= 0)
        ::close(m_descriptor);
}

void PeerDial::tryNext()
{
    while (!m_finished && !m_candidates.isEmpty()) {
        m_descriptor = beginConnect(m_candidates.takeFirst(), m_port);
        if (m_descriptor < 0) {
            m_lastError = socketError();
            continue;
        }
        m_notifier = std::make_unique<QSocketNotifier>(m_descriptor, QSocketNotifier::Write);
        connect(m_notifier.get(), &QSocketNotifier::activated, this, &PeerDial::decided);
        return;
    }
    finish(-1, m_lastError);
}

void PeerDial::decided()
{
    const int error = connectError(m_descriptor);
    const int descriptor = takeDescriptor();
    if (error == 0)
        return finish(descriptor, {});
    ::close(descriptor);
    m_lastError = socketError(error);
    tryNext();
}

int PeerDial::takeDescriptor()
{
    // The notifier's signal may be running, so delete it later.
    m_notifier->setEnabled(false);
    m_notifier.release()->deleteLater();
    return std::exchange(m_descriptor, -1);
}

void PeerDial::finish(int descriptor, const QString& why)
{
    if (std::exchange(m_finished, true))
        return;
    m_deadline.stop();
    if (descriptor >= 0)
        Q_EMIT connected(descriptor);
    else
        Q_EMIT failed(why);
}

} // namespace ringmaster
