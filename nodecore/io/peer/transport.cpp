// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/peer/transport.h"

#include "nodecore/io/peer/dialer.h"
#include "nodecore/io/peer/links.h"
#include "nodecore/io/stream/address.h"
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

class PeerTransport::Impl {
public:
    explicit Impl(PeerTransportOptions given)
        : options(given)
    {
        listener.accepted = [this](int descriptor) { accept(descriptor); };
        QObject::connect(&listener, &QTcpServer::acceptError, &listener, [this] {
            QTimer::singleShot(acceptPause, &listener, [this] { updateAccepting(); });
        });
    }

    void accept(int descriptor)
    {
        if (!links) {
            ::close(descriptor);
            return;
        }
        prepareSocket(descriptor);
        links->adopt(descriptor, {});
    }

    void updateAccepting()
    {
        if (links)
            listener.resumeAccepting();
        else
            listener.pauseAccepting();
    }

    void updateDialer()
    {
        if (dialer)
            dialer->setAddresses(addresses + seeds);
    }

    void attach(PeerHandler& handler);

    PeerTransportOptions options;
    std::optional<quint16> assumedVersion;
    QString host;
    QList<QString> addresses;
    QList<QString> seeds;
    // The dialer uses the links, so it is destroyed first.
    std::unique_ptr<PeerLinks> links;
    std::unique_ptr<PeerDialer> dialer;
    Listener listener;
};

void PeerTransport::Impl::attach(PeerHandler& handler)
{
    links = std::make_unique<PeerLinks>(options, handler);
    dialer = std::make_unique<PeerDialer>([this](const QString& address) { return !links->nodeAt(address); },
                                          options.helloTimeout, nullptr);
    QObject::connect(dialer.get(), &PeerDialer::connected, links.get(), &PeerLinks::adopt);
    QObject::connect(
        dialer.get(), &PeerDialer::failed, links.get(),
        [&handler](const QString& address, const QString& why) { handler.linkFailed(address, why); });
    QObject::connect(dialer.get(), &PeerDialer::keepsFailing, links.get(),
                     [&handler](const QString& address, const QString& why) {
                         handler.logged({Severity::Warning,
                                         "peer-unreachable",
                                         QStringLiteral("no connection to {address}: {why}; trying again"),
                                         {{"address", address}, {"why", why}}});
                     });
    QObject::connect(links.get(), &PeerLinks::dialledConnectionEnded, dialer.get(),
                     &PeerDialer::connectionEnded);
    QObject::connect(links.get(), &PeerLinks::linkLost, dialer.get(), &PeerDialer::wake);
    updateDialer();
}

PeerTransport::PeerTransport(PeerTransportOptions options, QObject* parent)
    : QObject(parent)
    , m_impl(std::make_unique<Impl>(options))
{}

PeerTransport::~PeerTransport() = default;

Result<void> PeerTransport::listen(const QString& address)
{
    const auto wanted = HostPort::parse(address);
    if (!wanted)
        return std::unexpected(wanted.error());
    const auto resolved = wanted->resolved();
    if (!resolved)
        return std::unexpected(resolved.error());
    if (!m_impl->listener.listen(*resolved, wanted->port))
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("Cannot accept peers on %1: %2. If another node uses this address, "
                                      "stop it, or choose another address.")
                           .arg(address, m_impl->listener.errorString()));
    m_impl->host = wanted->host;
    m_impl->updateAccepting();
    return {};
}

void PeerTransport::stopListening()
{
    m_impl->listener.close();
}

QString PeerTransport::listeningAddress() const
{
    if (!m_impl->listener.isListening())
        return {};
    return HostPort{m_impl->host, m_impl->listener.serverPort()}.toString();
}

void PeerTransport::attach(PeerHandler* handler)
{
    m_impl->dialer.reset();
    m_impl->links.reset();
    if (handler)
        m_impl->attach(*handler);
    if (m_impl->listener.isListening())
        m_impl->updateAccepting();
}

SendResult PeerTransport::send(NodeId to, const QByteArray& message)
{
    return m_impl->links ? m_impl->links->send(to, message) : SendResult::NoLink;
}

void PeerTransport::setPeers(const QList<QString>& addresses)
{
    m_impl->addresses = addresses;
    m_impl->updateDialer();
}

void PeerTransport::setSeeds(const QList<QString>& addresses)
{
    m_impl->seeds = addresses;
    m_impl->updateDialer();
}

std::optional<NodeId> PeerTransport::nodeAt(const QString& address) const
{
    return m_impl->links ? m_impl->links->nodeAt(address) : std::nullopt;
}

void PeerTransport::setOffer(const ProtocolOffer& offer)
{
    m_impl->options.speaks = offer;
    if (m_impl->links)
        m_impl->links->setOffer(offer);
}

std::optional<quint16> PeerTransport::versionInUse() const
{
    const ProtocolOffer& offer = m_impl->options.speaks;
    return offer.namesVersionInUse() ? offer.oldest : m_impl->assumedVersion.value_or(offer.newest);
}

void PeerTransport::assumeVersionInUse(quint16 version)
{
    m_impl->assumedVersion = version;
}

int PeerTransport::linkCount() const
{
    return m_impl->links ? m_impl->links->linkCount() : 0;
}

LinkTerms PeerTransport::termsWith(NodeId to) const
{
    return m_impl->links ? m_impl->links->termsWith(to) : LinkTerms();
}

qint64 PeerTransport::queuedBytes(NodeId to) const
{
    return m_impl->links ? m_impl->links->queuedBytes(to) : 0;
}

qint64 PeerTransport::queuedBytes() const
{
    return m_impl->links ? m_impl->links->queuedBytes() : 0;
}

HeldStats PeerTransport::held() const
{
    return m_impl->links ? m_impl->links->held() : HeldStats();
}

int PeerTransport::connectionCount() const
{
    return m_impl->links ? m_impl->links->connectionCount() : 0;
}

} // namespace ringmaster
