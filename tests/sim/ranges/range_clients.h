// SPDX-License-Identifier: GPL-3.0-or-later
// The clients that read ranges page by page, each page through any node, and the operators of the IndexPlan.
// They do nothing in a run without such a plan.
#pragma once

#include "tests/sim/judges.h"
#include "tests/sim/ranges/page_call.h"
#include "tests/sim/scenario.h"

#include <map>
#include <optional>
#include <vector>

namespace ringmaster::sim {

class RangeClients {
public:
    // All references must outlive this object, and this object must outlive the events in the cluster's
    // queue.
    RangeClients(VirtualCluster& cluster, const Scenario& scenario, Trace& trace, PageJudge judge);

    void begin();
    void stop() { m_isStopped = true; }
    // False while a running node owes an answer.
    bool isIdle() const;
    // Reads all keys of the run as one page, and runs the cluster meanwhile.
    RequestResult<RangePage> readAll(int node, RangeRequest::Detail detail);

    // Those that need no PageJudge.
    const std::vector<Violation>& violations() const { return m_violations; }

private:
    struct Process {
        int node = 0;
        MonoTime startedAt;
    };

    void keepWalking();
    void act(const IndexAct& act);
    void beginWalk(std::optional<int> node);
    void walk(const PageCall& call);
    void send(const PageCall& call, RangeCallback done);
    std::optional<int> pickNode();
    KeyOrder drawOrder();
    QByteArray drawBound();
    RangeRequest drawRequest(const QByteArrayList& indexed);
    void object(int rule, const QString& what);

    VirtualCluster& m_cluster;
    const Scenario& m_scenario;
    Trace& m_trace;
    PageJudge m_judge;
    SeededRandom m_random;
    std::map<int, Process> m_unanswered; // by the number of the call
    int m_calls = 0;
    bool m_isStopped = false;
    std::vector<Violation> m_violations;
};

} // namespace ringmaster::sim
