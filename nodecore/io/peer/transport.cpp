// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/peer/transport.h"

#include "nodecore/io/peer/dialer.h"
#include "nodecore/io/peer/links.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/io/stream/descriptors.h"
#include "nodecore/io/stream/socket.h"

#include <QTcpServer>
#include <QTimer>

#include <unistd.h>

namespace ringmaster {

namespace {

// Pause before accepting again when the system has no free descriptors.
constexpr std::chrono::milliseconds acceptPause{200};

// Provides the plain descriptor instead of a QTcpSocket.
class Listener final : public QTcpServer {
public:
    std::function<void(int descriptor)> accepted;

protected:
    void incomingConnection(qintptr descriptor) override { accepted(static_cast<int>(descriptor)); }
};

} // namespace

PeerTransport::PeerTransport(PeerTransportOptions options, QObject* parent)
    : QObject(parent)
    , m_options(std::move(options))
{
    auto listener = std::make_unique<Listener>();
    listener->accepted = [this](int descriptor) { accept(descriptor); };
    listener->setListenBacklogSize(listenBacklog);
    m_listener = std::move(listener);
    connect(m_listener.get(), &QTcpServer::acceptError, m_listener.get(),
            [this] { QTimer::singleShot(acceptPause, m_listener.get(), [this] { updateAccepting(); }); });
}

PeerTransport::~PeerTransport() = default;

void PeerTransport::accept(int descriptor)
{
    if (!m_links) {
        ::close(descriptor);
        return;
    }
    prepareSocket(descriptor);
    m_links->adopt(descriptor, {});
}

void PeerTransport::updateAccepting()
{
    if (m_links)
        m_listener->resumeAccepting();
    else
        m_listener->pauseAccepting();
}

void PeerTransport::updateDialer()
{
    if (m_dialer)
        m_dialer->setAddresses(m_addresses + m_seeds);
}

void PeerTransport::startLinks(PeerHandler& handler)
{
    m_links = std::make_unique<PeerLinks>(m_options, handler);
    m_dialer =
        std::make_unique<PeerDialer>([this](const QString& address) { return !m_links->nodeAt(address); },
                                     m_options.helloTimeout, nullptr);
    connect(m_dialer.get(), &PeerDialer::connected, m_links.get(), &PeerLinks::adopt);
    connect(m_dialer.get(), &PeerDialer::failed, m_links.get(),
            [&handler](const QString& address, const QString& why) { handler.linkFailed(address, why); });
    connect(m_dialer.get(), &PeerDialer::keepsFailing, m_links.get(),
            [&handler](const QString& address, const QString& why) {
                handler.logged({Severity::Warning,
                                "peer-unreachable",
                                QStringLiteral("no connection to {address}: {why}; trying again"),
                                {{"address", address}, {"why", why}}});
            });
    connect(m_links.get(), &PeerLinks::dialledConnectionEnded, m_dialer.get(), &PeerDialer::connectionEnded);
    connect(m_links.get(), &PeerLinks::linkLost, m_dialer.get(), &PeerDialer::wake);
    updateDialer();
}

Result<void> PeerTransport::listen(const QString& address)
{
    const auto wanted = HostPort::parse(address);
    if (!wanted)
        return std::unexpected(wanted.error());
    const auto resolved = wanted->resolved();
    if (!resolved)
        return std::unexpected(resolved.error());
    if (!m_listener->listen(*resolved, wanted->port))
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("Cannot accept peers on %1: %2. If another node uses this address, "
                                      "stop it, or choose another address.")
                           .arg(address, m_listener->errorString()));
    m_host = wanted->host;
    updateAccepting();
    return {};
}

void PeerTransport::stopListening()
{
    m_listener->close();
}

QString PeerTransport::listeningAddress() const
{
    if (!m_listener->isListening())
        return {};
    return HostPort{m_host, m_listener->serverPort()}.toString();
}

void PeerTransport::attach(PeerHandler* handler)
{
    m_dialer.reset();
    m_links.reset();
    if (handler)
        startLinks(*handler);
    if (m_listener->isListening())
        updateAccepting();
}

SendResult PeerTransport::send(NodeId to, const QByteArray& message)
{
    return m_links ? m_links->send(to, message) : SendResult::NoLink;
}

void PeerTransport::setPeers(const QList<QString>& addresses)
{
    m_addresses = addresses;
    updateDialer();
}

void PeerTransport::setSeeds(const QList<QString>& addresses)
{
    m_seeds = addresses;
    updateDialer();
}

std::optional<NodeId> PeerTransport::nodeAt(const QString& address) const
{
    return m_links ? m_links->nodeAt(address) : std::nullopt;
}

void PeerTransport::setOffer(const ProtocolOffer& offer)
{
    m_options.speaks = offer;
    if (m_links)
        m_links->setOffer(offer);
}

std::optional<quint16> PeerTransport::versionInUse() const
{
    const ProtocolOffer& offer = m_options.speaks;
    return offer.namesVersionInUse() ? offer.oldest : m_assumedVersion.value_or(offer.newest);
}

void PeerTransport::assumeVersionInUse(quint16 version)
{
    m_assumedVersion = version;
}

int PeerTransport::linkCount() const
{
    return m_links ? m_links->linkCount() : 0;
}

LinkTerms PeerTransport::termsWith(NodeId to) const
{
    return m_links ? m_links->termsWith(to) : LinkTerms();
}

qint64 PeerTransport::queuedBytes(NodeId to) const
{
    return m_links ? m_links->queuedBytes(to) : 0;
}

qint64 PeerTransport::queuedBytes() const
{
    return m_links ? m_links->queuedBytes() : 0;
}

HeldStats PeerTransport::held() const
{
    return m_links ? m_links->held() : HeldStats();
}

int PeerTransport::connectionCount() const
{
    return m_links ? m_links->connectionCount() : 0;
}

} // namespace ringmaster
