// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/change_planner.h"

#include <numeric>
#include <random>

namespace ringmaster {

namespace {

constexpr int recordsLookedAt = 100;
constexpr qsizetype bytesLookedAt = 1024 * 1024;

// The same numbers for each plan. The worker must not use the node's Random, which belongs to the node's
// thread.
class PlanRandom final : public Random {
public:
    quint64 next() override { return m_numbers(); }

private:
    std::mt19937_64 m_numbers;
};

} // namespace

ChangePlanner::~ChangePlanner()
{
    for (const auto& [id, planning] : m_planning)
        *planning.isGivenUp = true;
}

void ChangePlanner::plan(PlanTask task, PlanCallback done)
{
    if (m_planning.size() >= mostAtOnce)
        return done(
            failure(ErrorCode::Unavailable,
                    QStringLiteral("This node is making %1 other plans. Try again in a moment, or ask "
                                   "another node.")
                        .arg(m_planning.size())));
    const wire::RequestId id = m_ports.ids.next();
    auto isGivenUp = std::make_shared<std::atomic<bool>>(false);
    const TimerId deadline =
        m_ports.timers.startAt(m_ports.clock.now() + planningTime, [this, id] { giveUp(id); });
    m_planning.emplace(id, Planning{std::move(done), isGivenUp, deadline});
    const auto result = std::make_shared<Result<Made>>();
    m_ports.worker.run([task = std::make_shared<const PlanTask>(std::move(task)), isGivenUp,
                        result] { *result = make(*task, *isGivenUp); },
                       [this, id, result] { made(id, std::move(*result)); });
}

// Runs on the worker's thread.
Result<ChangePlanner::Made> ChangePlanner::make(const PlanTask& task, const std::atomic<bool>& isGivenUp)
{
    PlanRandom random;
    Result<ChangePlan> plan = planChange(
        task.members, task.wishes, task.rules, [&](NodeId node) { return task.reachable.contains(node); },
        random, [&] { return isGivenUp.load(); });
    if (!plan)
        return std::unexpected(plan.error());
    addFullMembers(
        plan->risk, plan->before, plan->after, plan->members, {task.rules, plan->replication}, task.full,
        [&](NodeId node) { return task.members.find(node) == nullptr || task.reachable.contains(node); });
    PlannedMoves moves(plan->moves.moves);
    return Made{std::move(*plan), std::move(moves)};
}

void ChangePlanner::giveUp(wire::RequestId id)
{
    const auto found = m_planning.find(id);
    *found->second.isGivenUp = true;
    const PlanCallback done = std::move(found->second.done);
    m_planning.erase(found);
    done(
        failure(ErrorCode::DeadlinePassed,
                QStringLiteral("This plan takes longer than %1 s. Nothing was changed. Plan fewer changes at "
                               "once, or with fewer tokens.")
                    .arg(planningTime / std::chrono::seconds(1))));
}

void ChangePlanner::made(wire::RequestId id, Result<Made> made)
{
    const auto found = m_planning.find(id);
    if (found == m_planning.end())
        return; // planningTime has passed
    m_ports.timers.cancel(found->second.deadline);
    PlanCallback done = std::move(found->second.done);
    m_planning.erase(found);
    if (!made)
        return done(std::unexpected(made.error()));
    count(std::move(*made), std::move(done));
}

void ChangePlanner::count(Made made, PlanCallback done)
{
    const wire::RequestId id = m_ports.ids.next();
    Counting& counting = m_counting[id];
    counting.plan = std::move(made.plan);
    counting.moves = std::move(made.moves);
    counting.done = std::move(done);
    counting.patience = m_ports.timers.startAt(m_ports.clock.now() + patience, [this, id] { conclude(id); });
    ++counting.awaited; // for this loop, because this node may count at once
    for (const NodeId source : counting.moves.sources()) {
        const wire::CountsRequest request{id, counting.moves.rangesOf(source)};
        if (source != m_self) {
            const bool isAsked = m_ports.transport.send(source, wire::encode(request)) == SendResult::Queued;
            counting.awaited += isAsked ? 1 : 0;
        } else {
            ++counting.awaited;
            countHere(request, [this](const wire::CountsReply& own) { handle(m_self, own); });
        }
    }
    --counting.awaited;
    concludeIfComplete(id);
}

void ChangePlanner::countHere(const wire::CountsRequest& request,
                              std::function<void(const wire::CountsReply&)> done) const
{
    m_preloader.load([this, request](StoreReader& reader) { countIn(reader, request); },
                     [this, request, done = std::move(done)] { done(countIn(m_ports.store, request)); });
}

wire::CountsReply ChangePlanner::countIn(StoreReader& reader, const wire::CountsRequest& request) const
{
    wire::CountsReply reply{wire::replyTo(request), {}, 0};
    // Prefix sums make the cost of a range independent of its length.
    std::vector<quint64> objectsBefore(slotCount + 1, 0);
    m_ports.store.forEachSlot(
        [&](Slot slot, const SlotSummary& held) { objectsBefore[slot.value + size_t{1}] = held.objects; });
    std::partial_sum(objectsBefore.begin(), objectsBefore.end(), objectsBefore.begin());
    quint64 records = 0;
    quint64 bytes = 0;
    for (const wire::CountsRequest::Range& range : request.ranges) {
        const quint64 objects =
            objectsBefore[range.last.value + size_t{1}] - objectsBefore[range.first.value];
        reply.objects.push_back(objects);
        if (objects == 0 || records >= recordsLookedAt || bytes >= quint64{bytesLookedAt})
            continue;
        const auto page =
            reader.scan({range.first, std::nullopt}, range.last, recordsLookedAt, bytesLookedAt);
        for (const ObjectRecord& record : page ? page->records : std::vector<ObjectRecord>()) {
            ++records;
            bytes += static_cast<quint64>(record.key.bytes().size() + record.bytes.size());
        }
    }
    reply.bytesEach = records == 0 ? 0 : static_cast<quint32>(bytes / records);
    return reply;
}

void ChangePlanner::handle(NodeId from, const wire::CountsRequest& request)
{
    // If the reply is lost, the plan is concluded without it (`patience`).
    countHere(request, [this, from](const wire::CountsReply& reply) {
        (void)m_ports.transport.send(from, wire::encode(reply));
    });
}

void ChangePlanner::handle(NodeId from, const wire::CountsReply& reply)
{
    const auto found = m_counting.find(reply.to.id);
    if (found == m_counting.end())
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    PlannedMoves& moves = found->second.moves;
    const wire::CountsRequest asked{reply.to.id, moves.rangesOf(from)};
    if (asked.ranges.empty() || reply.to != wire::replyTo(asked))
        return m_ports.ids.droppedAsMismatched();
    moves.counted(from, reply.objects, reply.bytesEach);
    --found->second.awaited;
    concludeIfComplete(reply.to.id);
}

void ChangePlanner::concludeIfComplete(wire::RequestId id)
{
    if (m_counting.at(id).awaited <= 0)
        conclude(id);
}

void ChangePlanner::conclude(wire::RequestId id)
{
    const auto found = m_counting.find(id);
    m_ports.timers.cancel(found->second.patience);
    Counting counting = std::move(found->second);
    m_counting.erase(found);
    CountedPlan counted{std::move(counting.plan), counting.moves.flows(), counting.moves.sources(),
                        Duration{0}};
    std::map<NodeId, quint64> comingTo;
    for (const PlannedFlow& flow : counted.flows)
        comingTo[flow.to] += flow.objects;
    for (const auto& [node, objects] : comingTo)
        counted.estimate =
            std::max<Duration>(counted.estimate, std::chrono::milliseconds(objects * 1000 / objectsASecond));
    counting.done(std::move(counted));
}

} // namespace ringmaster
