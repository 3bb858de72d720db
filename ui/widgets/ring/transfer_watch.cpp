// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/transfer_watch.h"

#include "ui/session/session.h"

#include <algorithm>
#include <map>

namespace ringmaster {

RingFlows flowsFrom(const QList<ClientProgress>& told)
{
    struct Told {
        ClientTransfer::Moved moved;
        qint64 left = 0;
        std::optional<double> leftMs;
    };
    std::map<std::pair<QString, QString>, Told> flows; // by receiver and sender
    for (const ClientProgress& progress : told) {
        for (const ClientTransfer& transfer : progress.transfers) {
            if (transfer.taken.keys > 0)
                flows[{progress.node, transfer.peer}] = {transfer.taken, transfer.keysLeft,
                                                         transfer.timeLeftMs};
        }
    }
    for (const ClientProgress& progress : told) {
        for (const ClientTransfer& transfer : progress.transfers) {
            if (transfer.given.keys > 0)
                flows.try_emplace({transfer.peer, progress.node},
                                  Told{transfer.given, transfer.keysLeft, transfer.timeLeftMs});
        }
    }
    RingFlows all;
    for (const auto& [ends, one] : flows) {
        all.flows.append({ends.second, ends.first});
        all.keys += one.moved.keys;
        all.keysLeft += one.left;
        if (one.leftMs)
            all.leftMs = std::max(all.leftMs.value_or(0), *one.leftMs);
    }
    return all;
}

TransferWatch::TransferWatch(Session& session, QObject* parent)
    : QObject(parent)
    , m_session(session)
{
    connect(&session, &Session::factsChanged, this, [this] {
        if (m_on && !m_asking && isWorthAsking())
            ask();
    });
}

void TransferWatch::setOn(bool on)
{
    m_on = on;
    if (on)
        return;
    m_asking.reset();
    take({});
}

bool TransferWatch::isWorthAsking() const
{
    const QList<MemberSnapshot>& members = m_session.facts().snapshot.members;
    return !m_flows.flows.isEmpty() ||
           std::any_of(members.begin(), members.end(), [](const MemberSnapshot& member) {
               return member.isBeingFilled || member.state == MemberState::New ||
                      member.state == MemberState::Pending || member.state == MemberState::Leaving;
           });
}

void TransferWatch::ask()
{
    m_asking = std::make_unique<QObject>();
    m_session.source().askReachable<ClientProgress>(m_session.facts().snapshot.members, m_asking.get(),
                                                    std::mem_fn(&NodeClient::progress),
                                                    [this](const MemberAnswers<ClientProgress>& answers) {
                                                        m_asking.reset();
                                                        take(flowsFrom(successesOf(answers)));
                                                    });
}

void TransferWatch::take(const RingFlows& flows)
{
    if (flows == m_flows)
        return;
    m_flows = flows;
    Q_EMIT changed();
}

} // namespace ringmaster
