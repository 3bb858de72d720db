// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/stranger_limit.h"

namespace ringmaster {

StrangerLimit::StrangerLimit(int perAddress, const Clock& clock, Log& log)
    : m_perAddress(static_cast<size_t>(perAddress))
    , m_clock(clock)
    , m_log(log)
{}

std::optional<StrangerLimit::Ticket> StrangerLimit::enter(const QHostAddress& address,
                                                          std::function<void()> close)
{
    const bool isLocal = address == QHostAddress::LocalHostIPv6 ||
                         address.isEqual(QHostAddress::LocalHost, QHostAddress::ConvertV4MappedToIPv4);
    if (m_perAddress == 0 || isLocal)
        return std::nullopt;
    const Ticket ticket{partyOfAddress(address.toString()), ++m_lastNumber};
    Connections& connections = m_byParty[ticket.party];
    connections.emplace(ticket.number, std::move(close));
    if (connections.size() > m_perAddress)
        closeOldest(ticket.party);
    return ticket;
}

void StrangerLimit::closeOldest(const QString& party)
{
    if (m_warnings.take({}, m_clock.now()))
        m_log.write({Severity::Warning,
                     "too-many-strangers",
                     QStringLiteral("{address} has too many connections that have not authenticated: closing "
                                    "the oldest. If they are your users', raise --max-unauthenticated"),
                     {{"address", party}}});
    Connections& connections = m_byParty.at(party);
    // Taken out first, because closing a connection may call leave().
    const auto oldest = connections.extract(connections.begin());
    oldest.mapped()();
}

void StrangerLimit::leave(const Ticket& ticket)
{
    const auto found = m_byParty.find(ticket.party);
    if (found == m_byParty.end())
        return;
    found->second.erase(ticket.number);
    if (found->second.empty())
        m_byParty.erase(found);
}

} // namespace ringmaster
