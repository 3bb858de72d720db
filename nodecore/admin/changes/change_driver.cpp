// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/changes/change_driver.h"

#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds changePollInterval{200};
// A majority must find a dead member unreachable. Members detect a failure at different times, and the first
// refusal makes the node ask the others for their votes, so a removal or a replacement may be refused at
// first.
constexpr int retriesForVotes = 10;
constexpr std::chrono::milliseconds waitForVotes{300};
// A transfer that has ended, or is about to, says nothing about those that have not begun.
constexpr double leastTellingMs = 1000;

ChangeStatus statusOf(const QString& name, const QList<ClientProgress>& nodes, const MemberList& members)
{
    ChangeStatus status;
    if (const MemberSnapshot* member = findMember(members, name))
        status.state = member->state;
    for (const MemberSnapshot& member : members) {
        if (member.tokens > 0 && !member.reachable && member.name != name)
            status.unreachable.append(member.name);
    }
    status.full = fullMembers(members);
    for (const ClientProgress& node : nodes) {
        if (node.node == name) // knows its own state before the others do
            status.state = node.state;
        status.isUnderWay |= node.of(name) != nullptr;
        status.incomingObjects += node.incomingObjects;
        for (const ClientTransfer& transfer : node.transfers) {
            if (transfer.timeLeftMs >= leastTellingMs)
                status.timeLeftMs = std::max(status.timeLeftMs, transfer.timeLeftMs);
        }
    }
    return status;
}

ClientError joinerReplacesError(const QString& joiner, const QString& replaced)
{
    ClientError error;
    error.status = 409;
    error.word = ErrorWord::Conflict;
    error.message =
        u"%1 was started to replace %2, so it cannot be added as a further node. To replace %2, run "
        "\"ringctl cluster replace %2 --with %1\"."_s.arg(joiner, replaced);
    return error;
}

ClientError noNewPositionError(const QString& node)
{
    ClientError error;
    error.status = 400;
    error.word = ErrorWord::Malformed;
    error.message =
        u"Nothing would change: each of these positions already belongs to %1 or to another member. "
        "Choose a free one."_s.arg(node);
    return error;
}

} // namespace

ChangeDriver::ChangeDriver(ChangeRequest change, NodeClient& cluster, MemberList members)
    : m_change(std::move(change))
    , m_cluster(cluster)
    , m_members(std::move(members))
    , m_clients(m_members)
    , m_judge(endStateOf(m_change))
{}

void ChangeDriver::begin(ClientPlan plan, Force force)
{
    m_plan = std::move(plan);
    m_force = force;
    const bool isPlacedByHand = !m_change.tokens.isEmpty() || m_change.place.contains(field::positions);
    // Such a plan lists no tokens, and a joiner that is given none would choose its own.
    if (isPlacedByHand && m_plan.digestAfter == m_plan.digestBefore)
        return QTimer::singleShot(0, this, [this] { Q_EMIT refused(noNewPositionError(m_change.node)); });
    if (m_change.kind == ChangeWish::Kind::Join)
        return checkJoiner();
    const bool needsVotes =
        m_change.kind == ChangeWish::Kind::Remove || m_change.kind == ChangeWish::Kind::Replace;
    post(needsVotes ? retriesForVotes : 0);
}

// The join of a node that was started with --replace would remove the other member for good.
void ChangeDriver::checkJoiner()
{
    m_clients.of(m_change.node).progress(this, [this](const ClientResult<ClientProgress>& joiner) {
        if (!joiner)
            return Q_EMIT refused(joiner.error());
        const MemberSnapshot* replaced = findMember(m_members, joiner->replaces);
        if (replaced != nullptr && replaced->tokens > 0)
            return Q_EMIT refused(joinerReplacesError(m_change.node, replaced->name));
        post(0);
    });
}

void ChangeDriver::post(int retriesLeft)
{
    if (m_isCancelled)
        return Q_EMIT ended(ChangeEnd::Cancelled);
    const ClientPlan::Node* planned = m_plan.node(m_change.node);
    QJsonObject body = bodyOf(m_change, planned != nullptr ? planned->tokens : QList<Slot>());
    if (m_force != Force::No)
        body.insert(m_force == Force::Yes ? field::force : field::accept, true);
    NodeClient& client = m_change.kind == ChangeWish::Kind::Remove ? m_cluster : m_clients.of(m_change.node);
    client.post(pathOf(m_change), body, this, [this, retriesLeft](const ClientResult<QJsonObject>& answer) {
        if (!answer && answer.error().word == ErrorWord::Conflict && retriesLeft > 0)
            return QTimer::singleShot(waitForVotes, this, [this, retriesLeft] { post(retriesLeft - 1); });
        if (!answer && !answer.error().mayExist)
            return Q_EMIT refused(answer.error());
        if (!answer)
            m_lostAnswer = answer.error();
        m_sinceBegun.start();
        Q_EMIT begun();
        poll();
    });
}

// Reads the members after the progress: if the change has ended, their states then show its result.
void ChangeDriver::poll()
{
    const auto ask = [this](const MemberSnapshot& member, QObject* context,
                            ClientCallback<ClientProgress> done) {
        m_clients.of(member.name).progress(context, std::move(done));
    };
    const auto goOn = [this](const MemberAnswers<ClientProgress>& answers) {
        askForStates(m_cluster, successesOf(answers));
    };
    askEachMember<ClientProgress>(reachableMembers(m_members), this, ask, goOn);
}

// If the node that the user has named fails, a member that has just answered takes its place.
void ChangeDriver::askForStates(NodeClient& client, const QList<ClientProgress>& nodes)
{
    const bool hasSubstitute = &client == &m_cluster && !nodes.isEmpty();
    askForMembers(client, this, [this, nodes, hasSubstitute](const ClientResult<ClusterSnapshot>& cluster) {
        if (cluster)
            return take(nodes, *cluster);
        if (hasSubstitute)
            return askForStates(m_clients.of(nodes.last().node), nodes);
        if (!wasUnderWay() && m_sinceBegun.elapsed() > ChangeJudge::notReportedAfterMs)
            return Q_EMIT ended(ChangeEnd::NotReported);
        QTimer::singleShot(changePollInterval, this, &ChangeDriver::poll);
    });
}

void ChangeDriver::take(const QList<ClientProgress>& nodes, const ClusterSnapshot& cluster)
{
    m_members = cluster.members;
    m_clients.follow(m_members);
    if (nodes.isEmpty() && wasUnderWay()) // silence does not show that the change has ended
        return QTimer::singleShot(changePollInterval, this, &ChangeDriver::poll);
    m_status = statusOf(m_change.node, nodes, m_members);
    const std::optional<ChangeEnd> end = m_judge.judge(
        {m_status.state, m_status.isUnderWay, isRingReached(nodes, cluster)}, m_sinceBegun.elapsed());
    const auto movesVotes = [](const ClientProgress& node) {
        return node.changing && node.members.isEmpty();
    };
    // Votes may wait for a member that is down, and its removal may be the user's next step.
    const auto isDown = [](const MemberSnapshot& member) {
        return !member.reachable && !hasLeftRing(member);
    };
    const bool awaitsVotes = !cluster.strict.isEmpty() && std::ranges::any_of(nodes, movesVotes) &&
                             std::ranges::none_of(m_members, isDown);
    if (end && (end != ChangeEnd::Done || !awaitsVotes))
        return Q_EMIT ended(*end);
    if (m_isCancelled && m_status.isUnderWay)
        undoOnce();
    QTimer::singleShot(changePollInterval, this, &ChangeDriver::poll);
    Q_EMIT progressed();
}

// A member is READY before and after a move or a change of settings, so only the ring shows the end.
bool ChangeDriver::isRingReached(const QList<ClientProgress>& nodes, const ClusterSnapshot& cluster) const
{
    if (m_change.kind != ChangeWish::Kind::Move && m_change.kind != ChangeWish::Kind::Settings)
        return true;
    const auto hasPlannedRing = [this](const ClientProgress& node) {
        return node.digest == m_plan.digestAfter;
    };
    return !nodes.isEmpty() && std::ranges::all_of(nodes, hasPlannedRing) &&
           m_change.replication.fits({cluster.replicas, cluster.readQuorum, cluster.writeQuorum});
}

void ChangeDriver::cancel()
{
    m_isCancelled = true;
    if (m_sinceBegun.isValid())
        undoOnce();
}

// A node refuses while it is still storing the beginning of the change, so the next poll asks again.
void ChangeDriver::undoOnce()
{
    if (std::exchange(m_isUndoing, true))
        return;
    askToUndo([this](const ClientResult<QJsonObject>& answer) {
        m_isUndoing = answer.has_value();
        Q_EMIT undoAnswered(answer ? QString() : answer.error().message);
    });
}

void ChangeDriver::askToUndo(ClientCallback<QJsonObject> done)
{
    if (m_change.kind != ChangeWish::Kind::Remove)
        return m_clients.of(m_change.node).post(route::cancel, {}, this, std::move(done));
    MemberList ready = reachableMembers(m_members);
    ready.removeIf([](const MemberSnapshot& member) { return member.state != MemberState::Ready; });
    askToUndoRemoval(ready, done);
}

// Only a member that takes part in the removal can cancel it, so this asks one candidate after another.
void ChangeDriver::askToUndoRemoval(MemberList candidates, const ClientCallback<QJsonObject>& done)
{
    NodeClient& client = candidates.isEmpty() ? m_cluster : m_clients.of(candidates.takeFirst().name);
    client.post(route::cancel, {{field::node, m_change.node}}, this,
                [this, candidates, done](const ClientResult<QJsonObject>& answer) {
                    if (answer || candidates.isEmpty())
                        return done(answer);
                    askToUndoRemoval(candidates, done);
                });
}

} // namespace ringmaster
