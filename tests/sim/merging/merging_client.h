// SPDX-License-Identifier: GPL-3.0-or-later
// Sends the calls for one counter, set or map, any number at once, and records their answers. On a strict key
// it repeats writes whose outcome it does not know.
#pragma once

#include "tests/sim/merging/merging_key.h"
#include "tests/sim/merging/merging_tally.h"
#include "tests/sim/ranges/page_call.h"
#include "tests/sim/scenario.h"

#include <functional>
#include <map>
#include <vector>

namespace ringmaster::sim {

// All must outlive their users, and these must outlive the events in the cluster's queue.
struct MergingPorts {
    VirtualCluster& cluster;
    const Scenario& scenario;
    const History& history; // of the other keys; Promises refer to its steps
    Trace& trace;
};

class MergingClient {
public:
    using Then = std::function<void(OpId answered)>;

    MergingClient(MergingPorts ports, MergingKey key, quint64 seed);

    // Through any node. Does nothing if none runs. A final call asks all primaries.
    void send(MergingCall call, const Then& then = {});
    // A PageJudge: records the page as a read, if it shows the key's value or its absence.
    RangeCallback recordPage(const PageCall& page);
    void noteReaped() { m_isReaped = true; }

    const MergingKey& key() const { return m_key; }
    // False while a running node owes an answer.
    bool isIdle() const;
    const MergingTally& tally() const { return m_tally; }
    std::vector<Violation> violations(const Promises& promises) const;

private:
    bool isStrict() const { return hasStrictKeys(m_ports.scenario.seed); }
    Moment now() const;
    std::optional<int> pickNode(bool mustServe);
    RequestOptions drawOptions(Operation& operation);
    OpId record(MergingCall call);
    void attempt(OpId id, int number, const Then& then);
    void watchReach(OpId id);
    void noteAnswer(OpId id, const RequestResult<PutResponse>& result);
    void noteSuccess(MergingCall& call, const PutResponse& response);

    MergingPorts m_ports;
    MergingKey m_key;
    SeededRandom m_random;
    std::map<OpId, MonoTime> m_unanswered; // with the start of the node's process
    bool m_isReaped = false;
    MergingTally m_tally;
    std::vector<Violation> m_violations;
};

} // namespace ringmaster::sim
