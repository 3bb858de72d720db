// SPDX-License-Identifier: GPL-3.0-or-later
// PeerLinks: offers that change while links are up, when a cluster's version in use changes.
#include "nodecore/io/peer/links.h"

namespace ringmaster {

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
