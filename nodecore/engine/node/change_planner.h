// SPDX-License-Identifier: GPL-3.0-or-later
// Plans a change of the ring and estimates the data it moves. A worker computes the plan, because that may
// take seconds; then the source nodes report how many objects they hold.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/base/env/worker.h"
#include "nodecore/engine/membership/rules/plan.h"
#include "nodecore/engine/node/planned_moves.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/wire/message.h"

#include <atomic>
#include <functional>
#include <map>
#include <memory>

namespace ringmaster {

// Input of a plan, copied so that another thread can use it. Nodes that see the same members make the same
// plan.
struct PlanTask {
    MemberTable members;
    std::vector<ChangeWish> wishes;
    Replication rules; // the cluster's current settings
    std::set<NodeId> reachable;
    std::set<NodeId> full = {}; // reachable, but they take no writes
};

struct CountedPlan {
    ChangePlan plan;
    std::vector<PlannedFlow> flows; // sorted by `to`, then `from`
    std::vector<NodeId> unreported; // sources that did not report a count: their flows have 0 objects
    Duration estimate{0};           // of the copying, without other load
};

using PlanCallback = std::function<void(Result<CountedPlan>)>;

class ChangePlanner {
public:
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Transport& transport;
        Store& store;
        wire::RequestIds& ids;
        Worker& worker;
    };
    static constexpr Duration planningTime = std::chrono::seconds(10);
    static constexpr Duration patience = std::chrono::seconds(3); // for the sources' counts
    static constexpr size_t mostAtOnce = 4;
    // Measured between two idle local nodes; see resources/manual/reference/performance.md.
    static constexpr quint64 objectsASecond = 40'000;

    explicit ChangePlanner(Ports ports, NodeId self)
        : m_ports(ports)
        , m_self(self)
    {}
    ~ChangePlanner();
    ChangePlanner(const ChangePlanner&) = delete;
    ChangePlanner& operator=(const ChangePlanner&) = delete;

    // Calls done exactly once, within planningTime + patience. Errors: DeadlinePassed if planning takes
    // longer than planningTime, Unavailable if mostAtOnce plans are already running, and those of
    // planChange().
    void plan(PlanTask task, PlanCallback done);

    void handle(NodeId from, const wire::CountsRequest& request);
    void handle(NodeId from, const wire::CountsReply& reply);

private:
    struct Made {
        ChangePlan plan;
        PlannedMoves moves;
    };
    struct Planning {
        PlanCallback done;
        std::shared_ptr<std::atomic<bool>> isGivenUp; // read by the worker
        TimerId deadline{};
    };
    struct Counting {
        ChangePlan plan;
        PlannedMoves moves;
        PlanCallback done;
        int awaited = 0; // number of replies
        TimerId patience{};
    };
    static Result<Made> make(const PlanTask& task, const std::atomic<bool>& isGivenUp);
    void made(wire::RequestId id, Result<Made> made);
    void giveUp(wire::RequestId id);
    void count(Made made, PlanCallback done);
    wire::CountsReply countIn(StoreReader& reader, const wire::CountsRequest& request) const;
    void countHere(const wire::CountsRequest& request,
                   std::function<void(const wire::CountsReply&)> done) const;
    void concludeIfComplete(wire::RequestId id);
    void conclude(wire::RequestId id);

    Ports m_ports;
    Preloader m_preloader{m_ports.store};
    NodeId m_self;
    std::map<wire::RequestId, Planning> m_planning;
    std::map<wire::RequestId, Counting> m_counting;
};

} // namespace ringmaster
