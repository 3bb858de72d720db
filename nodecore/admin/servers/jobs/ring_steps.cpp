// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/ring_steps.h"

#include "nodecore/admin/changes/change_driver.h"
#include "nodecore/admin/rolling/rolling_restart.h"
#include "nodecore/protocol/route.h"

#include <QDeadlineTimer>
#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto checkProcessEvery = 1s;
// A process that a supervisor starts again and again never returns.
constexpr auto nodeReturnTimeout = RollingRestart::defaultTimeout;
constexpr auto silentClusterTimeout = 60s;

Error asJobError(const ClientError& error)
{
    return {ErrorCode::Unavailable, error.message};
}

ClientResult<ClusterSnapshot> askMembers(const Job& job, NodeClient& client)
{
    return job.await<ClusterSnapshot>(
        [&](QObject* context, auto done) { askForMembers(client, context, done); });
}

Result<void> checkNowAndThen(QDeadlineTimer& next, const ProcessCheck& check)
{
    if (!next.hasExpired())
        return {};
    const Result<void> checked = check();
    next.setRemainingTime(checkProcessEvery);
    return checked;
}

// Returns why the node is not there yet; empty if it is.
QString whyNodeIsAwaited(const Job& job, NodeClient& client, const QString& name)
{
    const auto health = job.await<QJsonObject>(
        [&](QObject* context, auto done) { client.json(route::health, context, done); });
    if (health)
        return {};
    const auto members =
        health.error().status == 0 ? ClientResult<ClusterSnapshot>() : askMembers(job, client);
    const MemberSnapshot* own = members ? findMember(members->members, name) : nullptr;
    const bool standsBy =
        own != nullptr && own->state == MemberState::Standby && reachableMembers(members->members).size() > 1;
    return standsBy ? QString() : health.error().message;
}

ClientResult<ClientPlan> planOfChange(const Job& job, NodeClient& client, const ChangeRequest& change)
{
    return job.await<ClientPlan>(
        [&](QObject* context, auto done) { client.plan({wishOf(change)}, context, done); });
}

ClientResult<bool> postChange(const Job& job, NodeClient& client, const MemberList& members,
                              const ChangeRequest& change, const ClientPlan& plan, Force force)
{
    ChangeDriver driver(change, client, members);
    return job.await<bool>([&](QObject* context, auto done) {
        QObject::connect(&driver, &ChangeDriver::begun, context, [done] { done(true); });
        QObject::connect(&driver, &ChangeDriver::refused, context,
                         [done](const ClientError& error) { done(std::unexpected(error)); });
        driver.begin(plan, force);
    });
}

Result<void> beginChange(const Job& job, NodeClient& client, const MemberList& members,
                         const ChangeRequest& change)
{
    // Never Force::Yes: without a majority, the other side of a split may go on with the member.
    const Force most = change.kind == ChangeWish::Kind::Leave ? Force::Yes : Force::Consequences;
    const auto begun = planOfChange(job, client, change).and_then([&](const ClientPlan& plan) {
        return postChange(job, client, members, change, plan, job.request.isForced ? most : Force::No);
    });
    return begun.transform([](bool) {}).transform_error(asJobError);
}

struct ChangeProgress {
    MemberList members;
    ChangeJudge::Sight sight;
    bool isRingChanging = false;
    qint64 movedKeys = 0;
    QSet<QString> beingRemoved;
};

// A change waits for ever for a member that is down or full, and the job would keep the remedy from running.
class StallWatch {
public:
    // gone: members that the change does without.
    Result<void> check(const ChangeProgress& now, const QStringList& gone)
    {
        QStringList down;
        for (const MemberSnapshot& member : now.members) {
            const bool takesPart = member.tokens > 0 || member.state == MemberState::Pending;
            const bool isHindered = !member.reachable || !member.takesWrites;
            if (takesPart && isHindered && !hasLeftRing(member) && !gone.contains(member.name))
                down.append(member.name);
        }
        if (down.isEmpty() || now.movedKeys != m_movedKeys)
            m_giveUp.setRemainingTime(silentClusterTimeout);
        m_movedKeys = now.movedKeys;
        if (!m_giveUp.hasExpired())
            return {};
        return failure(
            ErrorCode::Unavailable,
            u"The change waits for %1, and goes on by itself when you have started, freed or replaced %1."_s
                .arg(down.join(u", "_s)));
    }

private:
    QDeadlineTimer m_giveUp{silentClusterTimeout};
    qint64 m_movedKeys = 0;
};

QString movedKeysText(const ClientPlan& plan)
{
    if (plan.objects() < 2)
        return plan.objects() == 0 ? u"no keys move"_s : u"one key moves"_s;
    return u"about %L1 keys move"_s.arg(plan.objects());
}

std::unexpected<Error> refusalForConsequence(const ClientPlan& plan)
{
    return failure(ErrorCode::Conflict,
                   u"Refused: %1. Add a node first, or accept this with --force."_s.arg(plan.consequence));
}

// Reads the members after the progress: if the change has ended, their states then show its result.
ClientResult<ChangeProgress> progressOfChange(const Job& job, NodeClient& client, const QString& node)
{
    return askMembers(job, client).and_then([&](const ClusterSnapshot& before) {
        MemberClients clients(before.members);
        const auto answers = job.await<MemberAnswers<ClientProgress>>([&](QObject* context, auto done) {
            const auto ask = [&](const MemberSnapshot& member, QObject* call, auto answered) {
                clients.of(member.name).progress(call, answered);
            };
            askEachMember<ClientProgress>(reachableMembers(before.members), context, ask, done);
        });
        ChangeProgress progress;
        for (const auto& [name, answer] : answers.value_or(MemberAnswers<ClientProgress>())) {
            const ClientProgress each = answer.value_or(ClientProgress());
            progress.sight.isUnderWay |= each.of(node) != nullptr;
            progress.isRingChanging |= each.changing;
            if (findMember(before.members, name)
                    ->takesWrites) // a full member gets the same keys again and again
                progress.movedKeys += each.incomingObjects;
            for (const ClientProgress::Changing& changing : each.members) {
                if (changing.kind == ChangeWish::Kind::Remove)
                    progress.beingRemoved.insert(changing.node);
            }
        }
        return askMembers(job, client).transform([&](const ClusterSnapshot& after) {
            progress.members = after.members;
            if (const MemberSnapshot* member = findMember(after.members, node))
                progress.sight.state = member->state;
            progress.sight.isRingReached = !progress.isRingChanging;
            return progress;
        });
    });
}

// Begins the removals that have not begun. Returns true if all have ended.
ClientResult<bool> advanceRemovals(const Job& job, NodeClient& client, const ChangeProgress& now,
                                   const QStringList& nodes)
{
    // Without a majority, only the operator knows that members are gone, and has said so of these.
    const QStringList down = membersDown(now.members);
    const bool areAllNamed =
        std::ranges::all_of(down, [&nodes](const QString& name) { return nodes.contains(name); });
    bool isOver = true;
    for (const QString& node : nodes) {
        const MemberSnapshot* member = findMember(now.members, node);
        if (member == nullptr || hasLeftRing(*member))
            continue;
        isOver = false;
        if (now.beingRemoved.contains(node))
            continue;
        const bool needsWord = !hasReachableMajority(now.members) && (areAllNamed || member->tokens == 0);
        const ClientResult<bool> begun =
            postChange(job, client, now.members, {.kind = ChangeWish::Kind::Remove, .node = node}, {},
                       needsWord ? Force::Yes : Force::Consequences);
        if (!begun)
            return begun;
    }
    return isOver;
}

} // namespace

Result<ClusterSnapshot> membersAt(const Job& job, const QList<QUrl>& cluster)
{
    NodeClient client(cluster);
    return askMembers(job, client).transform_error([](const ClientError& error) {
        return Error{ErrorCode::Unavailable,
                     u"This job needs a running cluster. Start it first. %1"_s.arg(error.message)};
    });
}

Result<void> awaitNode(const Step& step, const QString& name, const QUrl& url, const ProcessCheck& check)
{
    NodeClient client({url});
    const QDeadlineTimer deadline(nodeReturnTimeout);
    QDeadlineTimer nextCheck(checkProcessEvery);
    do {
        const QString why = whyNodeIsAwaited(step.job(), client, name);
        if (why.isEmpty())
            return {};
        if (deadline.hasExpired())
            return failure(ErrorCode::PreconditionFailed, u"%1 does not serve. %2"_s.arg(name, why));
        if (nextCheck.hasExpired())
            step.report(u"Waiting for %1 to serve."_s.arg(name));
        if (const Result<void> runs = checkNowAndThen(nextCheck, check); !runs)
            return runs;
    } while (step.pause(30ms));
    return jobInterrupted();
}

Result<QString> checkRingChange(const Job& job, const QList<QUrl>& cluster, const ChangeRequest& change)
{
    NodeClient client(cluster);
    const auto progress = progressOfChange(job, client, change.node);
    if (progress && (progress->sight.isUnderWay || progress->sight.state == endStateOf(change)))
        return u"this has begun"_s;
    const ClientResult<ClientPlan> plan = planOfChange(job, client, change);
    if (!plan)
        return failure(ErrorCode::Conflict, plan.error().message);
    if (!plan->consequence.isEmpty() && !job.request.isForced)
        return refusalForConsequence(*plan);
    if (!plan->waitsFor.isEmpty())
        return failure(ErrorCode::Conflict,
                       u"The change would wait for %1. Start, replace or retire %1 first."_s.arg(
                           plan->waitsFor.join(u", "_s)));
    return movedKeysText(*plan);
}

Result<void> changeRing(const Step& step, const QList<QUrl>& cluster, const ChangeRequest& change)
{
    NodeClient client(cluster);
    ChangeJudge judge(endStateOf(change));
    QElapsedTimer sinceBegun;
    StallWatch stall;
    QDeadlineTimer giveUp(silentClusterTimeout);
    do {
        const ClientResult<ChangeProgress> now = progressOfChange(step.job(), client, change.node);
        // The members may not have heard of a new node yet.
        if (!now || now->sight.state.text().isEmpty()) {
            if (giveUp.hasExpired())
                return failure(ErrorCode::Unavailable,
                               now ? u"The cluster does not know %1."_s.arg(change.node)
                                   : now.error().message);
            continue;
        }
        giveUp.setRemainingTime(silentClusterTimeout);
        if (!sinceBegun.isValid()) {
            const bool hasBegun = now->sight.isUnderWay || now->sight.state == endStateOf(change);
            if (const auto begun =
                    hasBegun ? Result<void>() : beginChange(step.job(), client, now->members, change);
                !begun)
                return begun;
            sinceBegun.start();
            continue;
        }
        if (const Result<void> moves = stall.check(*now, {change.replaces}); !moves)
            return moves;
        if (const std::optional<ChangeEnd> end = judge.judge(now->sight, sinceBegun.elapsed())) {
            if (end == ChangeEnd::Done)
                return {};
            return failure(ErrorCode::Conflict, u"The change of %1 was cancelled."_s.arg(change.node));
        }
        step.report(now->movedKeys > 0 ? u"%L1 keys have moved."_s.arg(now->movedKeys) : QString());
    } while (step.pause(200ms));
    return jobInterrupted();
}

Result<QString> checkRemovals(Job& job, const QList<QUrl>& cluster, const QStringList& nodes)
{
    NodeClient client(cluster);
    const ChangeProgress progress = progressOfChange(job, client, {}).value_or(ChangeProgress());
    QJsonArray wishes;
    for (const QString& node : nodes) {
        if (!progress.beingRemoved.contains(node))
            wishes.append(wishOf({.kind = ChangeWish::Kind::Remove, .node = node}));
    }
    if (wishes.isEmpty())
        return u"this has begun"_s;
    const auto plan =
        job.await<ClientPlan>([&](QObject* context, auto done) { client.plan(wishes, context, done); });
    if (!plan)
        return failure(ErrorCode::Conflict, plan.error().message);
    if (!plan->consequence.isEmpty() && nodes.size() == 1 && !job.request.isForced)
        return refusalForConsequence(*plan);
    if (!plan->waitsFor.isEmpty())
        return failure(
            ErrorCode::Conflict,
            u"The change would wait for %1. Start or replace %1 first, or retire all together: \"ringctl cluster retire %2\"."_s
                .arg(plan->waitsFor.join(u", "_s), (nodes + plan->waitsFor).join(u',')));
    if (!plan->consequence.isEmpty())
        job.addNote(u"Afterwards, %1."_s.arg(plan->consequence));
    if (!plan->caution.isEmpty())
        job.addNote(plan->caution);
    return movedKeysText(*plan);
}

Result<void> removeMembers(const Step& step, const QList<QUrl>& cluster, const QStringList& nodes)
{
    NodeClient client(cluster);
    QDeadlineTimer giveUp(silentClusterTimeout);
    StallWatch stall;
    do {
        const ClientResult<ChangeProgress> now = progressOfChange(step.job(), client, {});
        const ClientResult<bool> isOver = now.and_then([&](const ChangeProgress& progress) {
            return advanceRemovals(step.job(), client, progress, nodes);
        });
        if (isOver.value_or(false))
            return {};
        if (!isOver && giveUp.hasExpired())
            return failure(ErrorCode::Unavailable, isOver.error().message);
        if (!isOver)
            continue;
        giveUp.setRemainingTime(silentClusterTimeout);
        if (const Result<void> moves = stall.check(*now, nodes); !moves)
            return moves;
        step.report(now->movedKeys > 0 ? u"%L1 keys have moved."_s.arg(now->movedKeys) : QString());
    } while (step.pause(200ms));
    return jobInterrupted();
}

QStringList membersDown(const MemberList& members)
{
    QStringList names;
    for (const MemberSnapshot& member : members) {
        if (member.tokens > 0 && !member.reachable && !hasLeftRing(member))
            names.append(member.name);
    }
    return names;
}

bool hasReachableMajority(const MemberList& members)
{
    const auto up = std::ranges::count_if(
        members, [](const MemberSnapshot& member) { return member.tokens > 0 && member.reachable; });
    return up > membersDown(members).size();
}

} // namespace ringmaster
