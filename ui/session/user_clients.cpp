// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/user_clients.h"

#include "ui/session/session.h"

#include <QStringList>

#include <utility>

namespace ringmaster {

UserClients::UserClients(Session& session)
    : m_session(session)
    , m_first(QStringLiteral("Alice"), session)
    , m_second(QStringLiteral("Bob"), session)
{
    for (UserPort* client : {&m_first, &m_second}) {
        connect(client, &UserPort::changed, this, &UserClients::changed);
        connect(client, &UserPort::traced, this,
                [this, client](const QString& id) { Q_EMIT traced(id, *client); });
    }
}

void UserClients::actAs(qsizetype client)
{
    m_isSecondActing = client == 1;
    if (m_isSecondActing && !std::exchange(m_hasSecond, true)) {
        const ClusterFacts& facts = m_session.facts();
        QStringList nodes; // a client without a node reaches the largest side, which comes first
        for (const ClusterSide& side : facts.sides)
            nodes += side.members;
        if (facts.sides.size() == 1)
            nodes.sort();
        m_givenToFirst = m_first.through().isEmpty() ? nodes.value(0) : QString();
        if (m_first.through().isEmpty())
            m_first.setThrough(m_givenToFirst);
        const bool isLastTaken = facts.sides.size() > 1
                                     ? facts.sides.last().members.contains(m_first.through())
                                     : nodes.endsWith(m_first.through());
        m_second.setThrough(nodes.value(isLastTaken ? 0 : nodes.size() - 1));
    }
    Q_EMIT changed();
    Q_EMIT picked();
}

void UserClients::removeSecond()
{
    m_hasSecond = m_isSecondActing = false;
    if (std::exchange(m_givenToFirst, {}) == m_first.through())
        m_first.setThrough({});
    Q_EMIT changed();
}

} // namespace ringmaster
