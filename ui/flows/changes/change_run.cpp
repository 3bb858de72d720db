// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/changes/change_run.h"

#include "nodecore/protocol/words/field.h"

#include <QJsonArray>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds lookEvery{300};
constexpr qint64 votesTimeoutMs = 3000;
constexpr qint64 startTimeoutMs = 60'000;

} // namespace

ChangeRun::ChangeRun(RingOrder order, Session& session, QObject* parent)
    : QObject(parent)
    , m_order(std::move(order))
    , m_session(session)
    , m_judge(endStateOf(m_order))
{
    m_next.setSingleShot(true);
    m_next.setInterval(lookEvery);
    connect(&m_next, &QTimer::timeout, this, [this] {
        if (m_phase == Phase::Starting)
            lookForNode();
        else
            look();
    });
}

void ChangeRun::enter(Phase phase)
{
    m_phase = phase;
    Q_EMIT changed();
}

void ChangeRun::fail(const QString& problem)
{
    m_problem = problem;
    enter(Phase::Failed);
}

void ChangeRun::plan()
{
    m_problem.clear();
    m_planning = std::make_unique<QObject>();
    if (const QString why = whyNoMajority(m_order, m_session.facts().snapshot); !why.isEmpty())
        return fail(why);
    enter(Phase::Planning);
    const auto take = [this](const ClientResult<ClientPlan>& plan) {
        if (!plan)
            return fail(plan.error().message);
        m_plan = *plan;
        enter(Phase::Planned);
    };
    m_session.source().client().plan({wishOf(m_order)}, m_planning.get(), take);
}

const MemberSnapshot* ChangeRun::member() const
{
    return m_session.facts().member(m_order.node);
}

void ChangeRun::begin(bool isAccepted)
{
    m_isAccepted = isAccepted;
    m_since.start();
    enter(Phase::Starting);
    if (!m_order.startsNode)
        return m_order.kind == ChangeWish::Kind::Join ? checkJoiner() : post();
    if (!startNode())
        return fail(
            tr("%1 cannot be started, because the next node of this cluster is named %2. Make a new plan.")
                .arg(m_order.node, m_session.source().nextNodeName()));
    m_next.start();
}

// An earlier try may have started the node already. Returns false if a new node would get another name.
bool ChangeRun::startNode()
{
    ClusterSource& source = m_session.source();
    const QList<ProcessFacts> processes = source.processes();
    const auto earlier =
        std::find_if(processes.begin(), processes.end(),
                     [this](const ProcessFacts& process) { return process.name == m_order.node; });
    if (earlier != processes.end()) {
        using State = NodeProcess::State;
        if (earlier->state == State::Died || earlier->state == State::Stopped)
            source.restartNode(m_order.node);
        return true;
    }
    if (source.nextNodeName() != m_order.node)
        return false;
    QStringList arguments{QStringLiteral("--standby")};
    if (m_order.kind == ChangeWish::Kind::Replace)
        arguments << QStringLiteral("--replace") << m_order.replaces;
    source.startNewNode(arguments);
    return true;
}

void ChangeRun::lookForNode()
{
    const MemberSnapshot* node = member();
    if (m_isCancelled || (node != nullptr && node->reachable && node->state == MemberState::Standby))
        return post();
    const QList<ProcessFacts> processes = m_session.source().processes();
    for (const ProcessFacts& process : processes) {
        if (process.name == m_order.node && process.state == NodeProcess::State::Died)
            return fail(tr("%1 could not start: %2").arg(m_order.node, process.problem));
    }
    if (m_since.elapsed() > startTimeoutMs)
        return fail(tr("%1 runs, but no member has met it yet. Look at its log.").arg(m_order.node));
    m_next.start();
}

// The join of a node that was started with --replace would remove the other member for good.
void ChangeRun::checkJoiner()
{
    const auto take = [this](const ClientResult<ClientProgress>& progress) {
        if (!progress)
            return fail(progress.error().message);
        const MemberSnapshot* replaced = m_session.facts().member(progress->replaces);
        if (replaced == nullptr || replaced->tokens == 0)
            return post();
        fail(tr("%1 was started to replace %2, so it cannot be added as a further node. To replace %2, run "
                "\"ringctl cluster replace %2 --with %1\".")
                 .arg(m_order.node, replaced->name));
    };
    m_session.source().clientOf(m_order.node).progress(this, take);
}

void ChangeRun::post()
{
    if (m_isCancelled) {
        m_end = ChangeEnd::Cancelled;
        return enter(Phase::Ended);
    }
    QJsonObject body;
    if (m_isAccepted)
        body.insert(field::accept, true);
    const ClientPlan::Node* planned = m_plan.node(m_order.node);
    const bool hasPlace = m_order.kind == ChangeWish::Kind::Join || m_order.kind == ChangeWish::Kind::Move;
    if (hasPlace && planned != nullptr) {
        QJsonArray tokens;
        for (const Slot slot : planned->tokens)
            tokens.append(slot.value);
        body.insert(field::slots, tokens);
    }
    const bool isAboutAnother = m_order.kind == ChangeWish::Kind::Remove;
    if (isAboutAnother)
        body.insert(field::node, m_order.node);
    ClusterSource& source = m_session.source();
    NodeClient& client = isAboutAnother ? source.client() : source.clientOf(m_order.node);
    client.post(QStringLiteral("/api/v1/cluster/") + actOf(m_order), body, this,
                [this, isAboutAnother](const ClientResult<QJsonObject>& begun) {
                    // The first refusal makes the node ask the other members whether they reach the absent
                    // one.
                    const bool mayLackVotes =
                        !begun && isAboutAnother && begun.error().word == ErrorWord::Conflict;
                    if (mayLackVotes && m_since.elapsed() < votesTimeoutMs)
                        return QTimer::singleShot(lookEvery, this, &ChangeRun::post);
                    // If the answer was lost, the nodes' progress shows whether the change has begun.
                    if (!begun && !begun.error().mayExist)
                        return fail(begun.error().message);
                    m_since.start();
                    enter(Phase::Changing);
                    look();
                });
}

void ChangeRun::look()
{
    m_seen.clear();
    m_awaited = 1; // until all are asked
    for (const MemberSnapshot& each : m_session.facts().snapshot.members) {
        if (!each.reachable)
            continue;
        ++m_awaited;
        m_session.source().clientOf(each.name).progress(this,
                                                        [this](const ClientResult<ClientProgress>& progress) {
                                                            if (progress)
                                                                m_seen.append(*progress);
                                                            if (--m_awaited == 0)
                                                                judge();
                                                        });
    }
    if (--m_awaited == 0)
        judge();
}

void ChangeRun::judge()
{
    if (m_phase != Phase::Changing)
        return;
    const MemberSnapshot* node = member();
    ChangeJudge::Sight sight;
    sight.state = node != nullptr ? node->state : ApiWord<MemberState>();
    const bool isMove = m_order.kind == ChangeWish::Kind::Move;
    sight.isRingReached = !isMove || !m_seen.isEmpty();
    m_leftMs.reset();
    for (const ClientProgress& progress : std::as_const(m_seen)) {
        sight.isUnderWay |= progress.of(m_order.node) != nullptr;
        if (progress.node == m_order.node) // knows its own state before the others do
            sight.state = progress.state;
        // A moving node is READY before and after: only the ring tells that the move is complete.
        sight.isRingReached &= !isMove || progress.digest == m_plan.digestAfter;
        for (const ClientTransfer& transfer : progress.transfers) {
            if (transfer.timeLeftMs)
                m_leftMs = qMax(m_leftMs.value_or(0), *transfer.timeLeftMs);
        }
    }
    if (const std::optional<ChangeEnd> end = m_judge.judge(sight, m_since.elapsed())) {
        m_end = *end;
        return enter(Phase::Ended);
    }
    if (m_isCancelled && sight.isUnderWay)
        askToUndo();
    Q_EMIT changed();
    m_next.start();
}

void ChangeRun::cancel()
{
    m_isCancelled = true;
    if (m_phase == Phase::Changing)
        askToUndo();
}

// A node refuses while it is still storing the beginning of the change, so judge() asks again.
void ChangeRun::askToUndo()
{
    if (std::exchange(m_isUndoing, true))
        return;
    const bool isRemoval = m_order.kind == ChangeWish::Kind::Remove;
    const QJsonObject body = isRemoval ? QJsonObject{{field::node, m_order.node}} : QJsonObject();
    ClusterSource& source = m_session.source();
    NodeClient& client = isRemoval ? source.client() : source.clientOf(m_order.node);
    client.post(QStringLiteral("/api/v1/cluster/cancel"), body, this,
                [this](const ClientResult<QJsonObject>& told) {
                    m_isUndoing = told.has_value();
                    m_problem = told ? QString() : told.error().message;
                    Q_EMIT changed();
                });
}

} // namespace ringmaster
