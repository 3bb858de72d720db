// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/peer/link.h"

namespace ringmaster {

namespace {

QString textOf(const QHostAddress& remote)
{
    return remote.isNull() ? QStringLiteral("unknown") : remote.toString();
}

} // namespace

PeerLink::PeerLink(Owner& owner, MemoryBudget& budget, std::unique_ptr<ByteStream> stream,
                   qsizetype maxHelloBytes, QString dialledAddress, QObject* parent)
    : PeerConnection(owner, budget, std::move(stream), maxHelloBytes, parent)
    , dialled(std::move(dialledAddress))
    , remoteHost(textOf(remoteAddress()))
{
    deadline.setSingleShot(true);
}

QString PeerLink::description() const
{
    const QString address = !peer.peerAddress.isEmpty() ? peer.peerAddress : dialled;
    if (!peer.name.isEmpty())
        return QStringLiteral("%1 (%2)").arg(peer.name, address);
    return address.isEmpty() ? QStringLiteral("a connection from %1").arg(remoteHost) : address;
}

QString PeerLink::identity() const
{
    if (wasDialled())
        return dialled;
    return peer.name.isEmpty() ? remoteHost : peer.name + QLatin1Char('@') + peer.peerAddress;
}

} // namespace ringmaster
