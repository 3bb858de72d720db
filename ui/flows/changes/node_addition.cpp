// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/changes/node_addition.h"

#include "ui/flows/changes/plan_draft.h"
#include "ui/session/access/permissions.h"

namespace ringmaster {

NodeAddition::NodeAddition(Session& session)
    : m_session(session)
{}

bool NodeAddition::isOneClick() const
{
    ClusterSource& source = m_session.source();
    return source.isLocal() && !m_session.mark().production && whyNot(source, UserRole::Admin).isEmpty();
}

bool NodeAddition::isRunning() const
{
    if (!m_change)
        return false;
    using Phase = ChangeRun::Phase;
    const Phase phase = m_change->phase();
    return phase == Phase::Planning || phase == Phase::Starting || phase == Phase::Changing;
}

void NodeAddition::start()
{
    if (isRunning()) {
        Q_EMIT said(
            tr("%1 is still joining. The ring makes one change at a time.").arg(m_change->order().node));
        return;
    }
    PlanDraft draft;
    if (!isOneClick() || !draft.put({.kind = ChangeWish::Kind::Join, .node = {}, .startsNode = true})) {
        Q_EMIT planNeeded();
        return;
    }
    draft.nameNewNodes(m_session.facts().snapshot, m_session.source().nextNodeName());
    m_hasBegun = false;
    m_change = std::make_unique<ChangeRun>(draft.orders().first(), m_session);
    connect(m_change.get(), &ChangeRun::changed, this, &NodeAddition::follow);
    m_change->plan();
}

void NodeAddition::follow()
{
    const QString& node = m_change->order().node;
    const ClientPlan& plan = m_change->planned();
    switch (m_change->phase()) {
    case ChangeRun::Phase::Planned:
        m_hasBegun = isOneClick() && plan.consequence.isEmpty() && plan.waitsFor.isEmpty();
        if (m_hasBegun)
            m_change->begin(false);
        else
            Q_EMIT planNeeded();
        break;
    case ChangeRun::Phase::Starting:
        Q_EMIT said(tr("%1 starts, and will join the ring.").arg(node));
        break;
    case ChangeRun::Phase::Failed:
        if (m_hasBegun)
            Q_EMIT said(tr("%1 has not joined. %2").arg(node, m_change->problem()));
        else
            Q_EMIT planNeeded(); // the plan says what is in the way
        break;
    case ChangeRun::Phase::Ended:
        Q_EMIT said((m_change->end() == ChangeEnd::Done ? tr("%1 has joined the ring.")
                                                        : tr("%1 has not joined. Look at its log."))
                        .arg(node));
        break;
    case ChangeRun::Phase::Planning:
    case ChangeRun::Phase::Changing:
        break;
    }
    Q_EMIT changed();
}

} // namespace ringmaster
