// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/peer/links.h"

#include "nodecore/io/stream/descriptors.h"

#include <algorithm>
#include <unistd.h>

namespace ringmaster {

namespace {

constexpr qsizetype linkBufferBytes = 64 * 1024;
constexpr qint64 lastedMs = 2000;
constexpr qsizetype maxRemembered = 256;

std::chrono::milliseconds inMs(Duration duration)
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(duration);
}

} // namespace

PeerLinks::PeerLinks(const PeerTransportOptions& options, PeerHandler& handler)
    : m_options(options)
    , m_handler(handler)
    , m_self([&] {
        Hello self = handler.hello();
        self.offer = options.speaks;
        return self;
    }())
    , m_budget(m_options.maxHeldBytes,
               [this] {
                   m_handler.logged({Severity::Warning,
                                     "peer-memory-full",
                                     QStringLiteral("slow peers have used all of the {mib} MiB available for "
                                                    "them: closing the slowest links"),
                                     {{"mib", m_options.maxHeldBytes / (1024 * 1024)}}});
               })
    , m_turnEnd([this] { flushTurn(); })
{}

PeerLinks::~PeerLinks()
{
    qDeleteAll(m_links); // they use the budget, so delete them first
}

void PeerLinks::adopt(int descriptor, const QString& dialledAddress)
{
    if (!makeRoom(descriptor, dialledAddress.isEmpty())) {
        ::close(descriptor);
        if (!dialledAddress.isEmpty())
            Q_EMIT dialledConnectionEnded(dialledAddress, false);
        return;
    }
    // Take the number of the stranger that was closed. Otherwise strangers would fill the reserve.
    if (isDescriptorSpare(descriptor, DescriptorUse::Member))
        descriptor = lowerDescriptor(descriptor);
    const StreamSide side = dialledAddress.isEmpty() ? StreamSide::Accepted : StreamSide::Dialled;
    auto* link = new PeerLink(*this, m_budget, m_options.makeStream(descriptor, side),
                              m_options.maxHelloBytes, dialledAddress, this);
    m_links.push_back(link);
    connect(&link->deadline, &QTimer::timeout, this,
            [this, link] { dropBroken(*link, QStringLiteral("it did not complete the handshake in time")); });
    link->deadline.start(inMs(m_options.helloTimeout));
    if (link->wasDialled())
        introduceTo(*link);
}

void PeerLinks::introduceTo(PeerLink& link)
{
    Hello hello = m_handler.hello();
    hello.offer = link.offered = m_options.speaks;
    push(link, hello.encoded());
}

// Idle connections of strangers must not block members, so the oldest of them is closed.
bool PeerLinks::makeRoom(int descriptor, bool isAccepted)
{
    const bool isSpare = isAccepted && isDescriptorSpare(descriptor, DescriptorUse::Member);
    if (isSpare && !std::exchange(m_isOutOfDescriptors, true))
        m_handler.logged({Severity::Warning, "out-of-descriptors", outOfDescriptors(DescriptorUse::Member)});
    if (!isSpare && connectionCount() < m_options.maxConnections)
        return true;
    const auto stranger = std::find_if(m_links.begin(), m_links.end(), [](const PeerLink* link) {
        return link->stage != Stage::Up && !link->wasDialled();
    });
    if (stranger == m_links.end())
        return false;
    remove(**stranger, {});
    return true;
}

SendResult PeerLinks::send(NodeId to, const QByteArray& message)
{
    const auto found = m_up.constFind(to);
    if (found == m_up.constEnd())
        return SendResult::NoLink;
    PeerLink& link = **found;
    const qint64 queued = link.queuedBytes();
    const bool fits = queued == 0 || queued + message.size() <= m_options.maxQueuedBytes;
    if (!fits || message.size() > m_options.maxFrameBytes)
        return SendResult::Overloaded;
    push(link, message);
    return SendResult::Queued;
}

void PeerLinks::push(PeerLink& link, const QByteArray& message)
{
    link.push(message);
    if (!std::exchange(link.isDirty, true))
        m_dirty.push_back(&link);
}

void PeerLinks::flushTurn()
{
    m_budget.enforce();
    // If a link turns out to be broken, the node may send over other links.
    while (!m_dirty.empty()) {
        std::swap(m_dirty, m_flushing);
        for (PeerLink* link : m_flushing) {
            link->isDirty = false;
            if (!link->isBlocked())
                link->flush();
        }
        m_flushing.clear();
    }
}

void PeerLinks::frameArrived(PeerConnection& from, QByteArrayView frame)
{
    auto& link = static_cast<PeerLink&>(from);
    switch (link.stage) {
    case Stage::Up:
        if (const auto update = OfferUpdate::decode(frame))
            return updateArrived(link, update->offer);
        if (!m_handler.receive(link.peer.node, frame))
            dropBroken(link, QStringLiteral("it sent an invalid message"));
        return;
    case Stage::AwaitHello:
        return helloArrived(link, frame);
    case Stage::AwaitWelcome:
        return welcomeArrived(link, frame);
    case Stage::Ready:
        return dropBroken(link, QStringLiteral("it sent a message before the handshake was complete"));
    case Stage::Refused:
        return;
    }
}

void PeerLinks::helloArrived(PeerLink& link, QByteArrayView frame)
{
    if (const auto refusal = Refusal::decode(frame))
        return refusalArrived(link, *refusal);
    auto hello = Hello::decode(frame);
    if (!hello)
        return dropBroken(link, hello.error().message);
    if (const auto why = isClosed() ? whyStranger(link.remoteCertificate(), *hello) : std::nullopt)
        return dropBroken(link, *why);
    link.peer = std::move(*hello);
    const auto terms = commonTerms(m_options.speaks, link.peer.offer);
    if (!terms) {
        // A founder that has lost its disk may have settled on a later version than the members who claim it.
        if (link.peer.store)
            m_handler.greeted(link.peer);
        return refuse(link, noCommonVersion(m_self, link.peer));
    }
    link.terms = *terms;
    if (!link.wasDialled())
        introduceTo(link);
    if (link.peer.node == m_self.node && link.peer.process == m_self.process) {
        if (!link.wasDialled())
            // The side that dialled learns from the answer that it has reached itself, and closes the
            // connection.
            return;
        m_ownAddresses.insert(link.dialled);
        return remove(link, {});
    }
    m_handler.greeted(link.peer);
    if (const auto verdict = judge(link.peer))
        return refuse(link, *verdict);
    if (link.wasDialled()) {
        m_memberAt.insert(link.dialled, link.peer.node);
        if (isSameProcessUp(link.peer))
            return remove(link, {});
    }
    if (isClosed() && !addDatagramSession(link))
        return dropBroken(link, QStringLiteral("the connection provides no keys for datagrams"));
    link.stage = Stage::AwaitWelcome;
    if (!decidesFor(link))
        push(link, {});
}

bool PeerLinks::addDatagramSession(PeerLink& link)
{
    const QByteArray secret = link.sharedSecret(DatagramKeys::secretLabel);
    if (secret.isEmpty())
        return false;
    link.datagramSession =
        m_options.datagramKeys->add({.self = m_self.node, .member = link.peer.node}, secret);
    return true;
}

// Returns true for an accepted connection of a closed node that has not proved its name.
bool PeerLinks::isStranger(const PeerLink& link) const
{
    return isClosed() && !link.wasDialled() && link.peer.name.isEmpty();
}

std::optional<Error> PeerLinks::judge(const Hello& peer) const
{
    if (auto verdict = m_handler.judge(peer))
        return verdict;
    if (peer.node != m_self.node)
        return std::nullopt;
    return Error{ErrorCode::Conflict,
                 QStringLiteral("The cluster already has a node named %1. Give each node a name of its own.")
                     .arg(m_self.name)};
}

void PeerLinks::welcomeArrived(PeerLink& link, QByteArrayView frame)
{
    if (const auto refusal = Refusal::decode(frame))
        return refusalArrived(link, *refusal);
    if (!frame.isEmpty())
        return dropBroken(link, QStringLiteral("it violated the handshake"));
    if (!decidesFor(link))
        return goUp(link);
    link.stage = Stage::Ready;
    decide(link.peer.node);
}

bool PeerLinks::isSameProcessUp(const Hello& peer) const
{
    const PeerLink* existing = m_up.value(peer.node);
    return existing && existing->peer.process == peer.process;
}

PeerLink* PeerLinks::preferred(NodeId member) const
{
    PeerLink* best = nullptr;
    for (PeerLink* link : m_links) {
        const bool isKnown = link->stage == Stage::AwaitWelcome || link->stage == Stage::Ready;
        if (!isKnown || link->peer.node != member)
            continue;
        if (link->wasDialled())
            return link;
        if (!best || best->stage != Stage::Ready)
            best = link;
    }
    return best;
}

bool PeerLinks::keepsExisting(const PeerLink& candidate) const
{
    if (!isSameProcessUp(candidate.peer))
        return false;
    // A recent link: the other side may have sent its welcome before ours arrived over the existing link.
    // Later, a welcome means that it has no link with this node.
    const bool isFresh =
        m_up.value(candidate.peer.node)->upSince.elapsed() < inMs(m_options.helloTimeout).count();
    return candidate.wasDialled() || isFresh;
}

void PeerLinks::decide(NodeId member)
{
    PeerLink* best = preferred(member);
    if (!best)
        return;
    if (!keepsExisting(*best)) {
        if (best->stage != Stage::Ready)
            return; // its welcome is still on the way, or the connection is about to end
        push(*best, {});
        goUp(*best);
    }
    const std::vector<PeerLink*> links = m_links;
    for (PeerLink* link : links) {
        if (link->isOpen() && link->stage == Stage::Ready && link->peer.node == member)
            remove(*link, {});
    }
}

void PeerLinks::goUp(PeerLink& link)
{
    link.stage = Stage::Up;
    link.deadline.stop();
    link.upSince.start();
    link.setBounds(m_options.maxFrameBytes, linkBufferBytes);
    if (PeerLink* existing = m_up.value(link.peer.node))
        remove(*existing, QStringLiteral("the peer has opened a new one"));
    m_up.insert(link.peer.node, &link);
    if (isClosed())
        m_options.datagramKeys->use(link.datagramSession);
    forgetRefusalsOf(link);
    updateOffer(link); // the offer may have changed during the handshake
    m_handler.linkUp(link.peer);
}

// Forgets refusals at all addresses of the member, so that a new refusal is reported again.
void PeerLinks::forgetRefusalsOf(const PeerLink& link)
{
    QStringList names{link.identity(), link.peer.peerAddress};
    for (auto at = m_memberAt.constBegin(); at != m_memberAt.constEnd(); ++at) {
        if (*at == link.peer.node)
            names.append(at.key());
    }
    for (const QString& name : names) {
        m_lastRefusal.remove(name);
        m_lastRefusedBy.remove(name);
    }
}

void PeerLinks::refusalArrived(PeerLink& link, const Refusal& refusal)
{
    const QString line = QStringLiteral("%1 refuses this node: %2").arg(link.description(), refusal.message);
    if (report(m_lastRefusedBy, link, line) && link.wasDialled())
        m_handler.refused(link.dialled, refusal);
    remove(link, {});
}

void PeerLinks::refuse(PeerLink& link, const Error& error)
{
    const QString line = QStringLiteral("refused %1: %2").arg(link.description(), error.message);
    const bool isNews = report(m_lastRefusal, link, line);
    link.stage = Stage::Refused;
    link.deadline.start(inMs(m_options.helloTimeout));
    const Refusal refusal{error.code, error.message};
    link.push(refusal.encoded());
    link.finish();
    // This node dialled, and its refusal would be mutual.
    if (isNews && link.wasDialled())
        m_handler.refused(link.dialled, refusal);
}

// Logs a line only if it differs from the last one about this peer. Returns true if it was logged.
bool PeerLinks::report(QHash<QString, QString>& last, const PeerLink& link, const QString& line)
{
    const QString who = link.identity();
    if (last.value(who) == line)
        return false;
    if (last.size() >= maxRemembered)
        last.clear();
    last.insert(who, line);
    m_handler.logged({Severity::Warning, "peer-refused", line});
    return true;
}

void PeerLinks::dropBroken(PeerLink& link, const QString& why)
{
    if (link.stage == Stage::Refused)
        return remove(link, {});
    const QString line = QStringLiteral("closed %1: %2").arg(link.description(), why);
    if (link.wasDialled() && link.stage != Stage::Up)
        report(m_lastRefusal, link, line); // the peer will be dialled again
    else if (!isStranger(link))
        m_handler.logged({Severity::Warning, "peer-broken", line});
    else if (const auto entry = m_strangers.refused(link.remoteHost, why, std::chrono::steady_clock::now()))
        m_handler.logged(*entry);
    remove(link, {});
}

void PeerLinks::connectionLost(PeerConnection& from, const QString& why)
{
    auto& link = static_cast<PeerLink&>(from);
    QString reason = why.isEmpty() ? QStringLiteral("the other side closed it") : why;
    const bool isBroken = link.stage == Stage::AwaitHello && link.wasDialled();
    const bool isGarbage = link.stage != Stage::Up && link.hasFailedFraming();
    // A closed node tells a stranger nothing, so this is all that a node without TLS ever learns.
    if (isBroken && !isGarbage && !isClosed() && !m_memberAt.contains(link.dialled))
        reason += QStringLiteral(". If its cluster uses TLS, start this node with --tls-cert, --tls-key and "
                                 "--tls-ca");
    const bool hasFailedTls = isStranger(link) && !link.remoteCertificate();
    if (isBroken || isGarbage || hasFailedTls)
        return dropBroken(link, reason);
    remove(link, reason);
}

void PeerLinks::remove(PeerLink& link, const QString& why)
{
    link.close();
    link.deadline.stop();
    std::erase(m_links, &link);
    std::erase(m_dirty, &link);
    link.deleteLater();
    if (isClosed())
        m_options.datagramKeys->end(link.datagramSession, std::chrono::steady_clock::now());
    if (isClosed() && link.datagramSession != DatagramSessionId{} && !link.remoteCertificate())
        m_options.datagramKeys->forgetEnded(link.peer.node);
    const bool wasUp = m_up.value(link.peer.node) == &link;
    if (wasUp)
        m_up.remove(link.peer.node);
    if (link.wasDialled())
        Q_EMIT dialledConnectionEnded(link.dialled, wasUp && link.upSince.elapsed() >= lastedMs);
    if (wasUp) {
        if (!why.isEmpty()) {
            m_handler.logged({Severity::Info,
                              "peer-link-down",
                              QStringLiteral("link with {link} is down: {why}"),
                              {{"link", link.description()}, {"why", why}}});
            m_handler.linkFailed(link.peer.peerAddress, why);
        }
        m_handler.linkDown(link.peer.node);
        Q_EMIT linkLost();
    } else if (link.stage == Stage::AwaitWelcome && decidesFor(link)) {
        decide(link.peer.node); // another connection may have waited for this one
    }
}

std::optional<NodeId> PeerLinks::nodeAt(const QString& address) const
{
    if (address == m_self.peerAddress || m_ownAddresses.contains(address))
        return m_self.node;
    if (const NodeId dialled = m_memberAt.value(address); m_up.contains(dialled))
        return dialled;
    const auto link = std::find_if(m_up.begin(), m_up.end(),
                                   [&](const PeerLink* each) { return each->peer.peerAddress == address; });
    return link == m_up.end() ? std::nullopt : std::optional(link.key());
}

LinkTerms PeerLinks::termsWith(NodeId member) const
{
    const PeerLink* link = m_up.value(member);
    return link ? link->terms : LinkTerms();
}

qint64 PeerLinks::queuedBytes(NodeId to) const
{
    const PeerLink* link = m_up.value(to);
    return link ? link->queuedBytes() : 0;
}

qint64 PeerLinks::queuedBytes() const
{
    qint64 sum = 0;
    for (const PeerLink* link : m_up)
        sum += link->queuedBytes();
    return sum;
}

// ---- offers that change while links are up, when a cluster's version in use changes -----------------------

void PeerLinks::setOffer(const ProtocolOffer& offer)
{
    m_options.speaks = m_self.offer = offer;
    for (PeerLink* link : std::as_const(m_up))
        updateOffer(*link);
}

void PeerLinks::updateOffer(PeerLink& link)
{
    if (!renewTerms(link) || link.offered == m_options.speaks)
        return;
    link.offered = m_options.speaks;
    push(link, OfferUpdate{link.offered}.encoded());
}

void PeerLinks::updateArrived(PeerLink& link, const ProtocolOffer& offer)
{
    link.peer.offer = offer;
    if (renewTerms(link))
        m_handler.offerChanged(link.peer.node, offer);
}

// Returns false if the two nodes have no common version any more. The link is then closed from the event
// loop, because the caller may be a callback of the handler.
bool PeerLinks::renewTerms(PeerLink& link)
{
    if (const auto terms = commonTerms(m_options.speaks, link.peer.offer)) {
        link.terms = *terms;
        return true;
    }
    QTimer::singleShot(0, &link, [this, &link] {
        if (m_up.value(link.peer.node) == &link)
            remove(link, noCommonVersion(m_self, link.peer).message);
    });
    return false;
}

} // namespace ringmaster
