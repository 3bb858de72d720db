// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/changes/plan_editor.h"

#include "ui/flows/changes/plan_job.h"

#include <algorithm>
#include <numeric>

namespace ringmaster {

namespace {

constexpr qint64 recountAfterPercent = 2; // by which the number of keys has changed

qint64 keysOfAll(const ClusterSnapshot& snapshot)
{
    return std::accumulate(snapshot.members.begin(), snapshot.members.end(), qint64{0},
                           [](qint64 sum, const MemberSnapshot& member) { return sum + member.keys; });
}

bool leadToSamePlan(const ClusterFacts& a, const ClusterFacts& b)
{
    return a.ring == b.ring && a.snapshot.readQuorum == b.snapshot.readQuorum &&
           a.snapshot.writeQuorum == b.snapshot.writeQuorum && a.snapshot.connected == b.snapshot.connected &&
           reachOf(a.snapshot) == reachOf(b.snapshot) && cutLinksOf(a.snapshot) == cutLinksOf(b.snapshot);
}

RingOrder newJoiner()
{
    return {.kind = ChangeWish::Kind::Join, .node = {}, .startsNode = true};
}

// The cluster leaves such positions out of its plan, and warns of that.
bool namesTakenPosition(const RingOrder& order, const ClientPlan& plan)
{
    const ClientPlan::Node* planned = plan.node(order.node);
    return !plan.caution.isEmpty() && (planned ? planned->tokens.size() : 0) < order.tokens.size();
}

} // namespace

PlanEditor::PlanEditor(Session& session, QObject* parent)
    : QObject(parent)
    , m_session(session)
{
    connect(&m_session, &Session::factsChanged, this, &PlanEditor::follow);
}

void PlanEditor::setActive(bool isActive)
{
    m_isActive = isActive;
    follow();
}

QString PlanEditor::obstacle() const
{
    for (const RingOrder& order : m_draft.orders()) {
        if (const QString why = whyNoMajority(order, m_session.facts().snapshot); !why.isEmpty())
            return why;
    }
    if (!m_refusal.isEmpty())
        return m_refusal;
    if (const auto job = jobOfPlan(m_draft.orders()); !job && m_session.source().isOnServers())
        return job.error().message;
    for (const RingOrder& order : m_draft.orders()) {
        if (m_isPlanned && namesTakenPosition(order, m_forecast.plan))
            return tr("A position for %1 belongs to another member. Choose a free one.").arg(order.node);
        if (order.startsNode && !m_session.source().managesProcesses())
            return tr("This window cannot start nodes of this cluster. Start %1 with \"ringnode --standby\"; "
                      "then you can commit.")
                .arg(order.node);
    }
    return {};
}

QString PlanEditor::nextJoiner() const
{
    PlanDraft longer = m_draft;
    if (!longer.put(newJoiner()))
        return {};
    longer.nameNewNodes(m_session.facts().snapshot, m_session.source().nextNodeName());
    for (const RingOrder& order : longer.orders()) {
        if (m_draft.orderOf(order.node) == nullptr)
            return order.node;
    }
    return {};
}

void PlanEditor::put(const RingOrder& order)
{
    PlanDraft draft = m_draft;
    if (draft.put(order))
        edit(draft);
    else
        Q_EMIT refused(tr("A plan has at most %1 changes.").arg(PlanDraft::mostOrders));
}

void PlanEditor::addNode()
{
    put(newJoiner());
}

void PlanEditor::toggle(const QString& node)
{
    const RingOrder* order = m_draft.orderOf(node);
    if (order != nullptr && order->kind != ChangeWish::Kind::Move)
        return drop(node);
    const NodeRow* row = m_session.facts().node(node);
    if (row != nullptr && canLeave(*row))
        put({ChangeWish::Kind::Leave, node});
    else if (row != nullptr && canBeReplaced(*row))
        put({ChangeWish::Kind::Remove, node});
    else if (row != nullptr && row->isCutOff)
        Q_EMIT refused(tr("%1 runs, but is cut off. Heal the network first.").arg(node));
    else
        Q_EMIT refused(tr("%1 can be taken off the ring only while it is up or down.").arg(node));
}

void PlanEditor::drop(const QString& node)
{
    PlanDraft draft = m_draft;
    draft.drop(node);
    edit(draft);
}

void PlanEditor::placeTokens(const QString& node, const QList<Slot>& tokens)
{
    const RingOrder* planned = m_draft.orderOf(node);
    RingOrder order = planned ? *planned : RingOrder{ChangeWish::Kind::Move, node};
    const NodeRow* row = m_session.facts().node(node);
    const bool canMove = order.kind == ChangeWish::Kind::Move && row != nullptr && canLeave(*row);
    if (!canMove && order.kind != ChangeWish::Kind::Join)
        return Q_EMIT refused(tr("Only a node that is up and stays on the ring can move its tokens."));
    if (tokens == tokensOf(m_session.facts().snapshot, node))
        return drop(node);
    order.tokens = tokens;
    put(order);
}

void PlanEditor::moveToken(const QString& node, Slot from, Slot to)
{
    QList<Slot> tokens = tokensOf(m_forecast.after.snapshot, node);
    if (!tokens.contains(from) || tokens.contains(to))
        return;
    std::ranges::replace(tokens, from, to);
    std::sort(tokens.begin(), tokens.end());
    placeTokens(node, tokens);
}

void PlanEditor::throwAway()
{
    edit({});
}

void PlanEditor::undo()
{
    if (!canUndo())
        return;
    m_draft = m_earlier.takeLast();
    replan();
}

void PlanEditor::reset()
{
    m_draft = {};
    m_earlier.clear();
    replan();
}

void PlanEditor::edit(PlanDraft draft)
{
    if (draft == m_draft)
        return;
    m_earlier.append(std::exchange(m_draft, std::move(draft)));
    if (m_earlier.size() > mostUndos)
        m_earlier.removeFirst();
    replan();
}

void PlanEditor::replan()
{
    m_draft.nameNewNodes(m_session.facts().snapshot, m_session.source().nextNodeName());
    m_isPlanned = false;
    m_refusal.clear();
    m_forecast =
        forecastOf(m_session.facts(), m_draft.orders(), m_draft.isEmpty() ? ClientPlan() : m_forecast.plan);
    m_isAnswerOutdated = m_isAsking;
    ask();
    Q_EMIT changed();
}

void PlanEditor::follow()
{
    if (!m_isActive)
        return;
    const ClusterFacts& facts = m_session.facts();
    PlanDraft renamed = m_draft;
    renamed.nameNewNodes(facts.snapshot, m_session.source().nextNodeName());
    if (renamed != m_draft || !leadToSamePlan(facts, m_forecast.now))
        return replan();
    m_forecast.countKeys(facts.snapshot);
    const qint64 keysChanged = std::abs(keysOfAll(facts.snapshot) - m_keysWhenAsked);
    if (m_isWorthRetrying || 100 * keysChanged > recountAfterPercent * m_keysWhenAsked)
        ask();
    Q_EMIT changed();
}

void PlanEditor::ask()
{
    if (m_isAsking || m_draft.isEmpty())
        return;
    QJsonArray wishes;
    for (const RingOrder& order : m_draft.orders())
        wishes.append(wishIn(m_session.facts().snapshot, order));
    m_isAsking = true;
    m_keysWhenAsked = keysOfAll(m_session.facts().snapshot);
    m_session.source().client().plan(wishes, this,
                                     [this](const ClientResult<ClientPlan>& answer) { take(answer); });
}

void PlanEditor::take(const ClientResult<ClientPlan>& answer)
{
    m_isAsking = false;
    if (std::exchange(m_isAnswerOutdated, false))
        return ask();
    m_isPlanned = answer.has_value();
    m_isWorthRetrying =
        !answer && (answer.error().status == 0 || answer.error().word == ErrorWord::Unavailable);
    m_refusal = answer ? QString() : answer.error().message;
    // Not the session's facts: follow() must still notice if they have changed while the editor was not
    // active.
    m_forecast = forecastOf(m_forecast.now, m_draft.orders(), answer.value_or(ClientPlan()));
    m_forecast.countKeys(m_session.facts().snapshot);
    Q_EMIT changed();
}

} // namespace ringmaster
