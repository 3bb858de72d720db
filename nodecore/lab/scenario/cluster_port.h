// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster that a script runs on: where its nodes answer, and what can be done to their processes.
// Everything else goes through the HTTP API. Calls do not block.
#pragma once

#include "nodecore/admin/launch/node_processes.h"
#include "nodecore/base/result.h"
#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/client/faults/injection.h"
#include "nodecore/lab/scenario/script.h"

#include <functional>

namespace ringmaster::scenario {

inline constexpr QByteArrayView storyKeyPrefix = "ringmaster-story-";
inline constexpr QByteArrayView shortKeyPrefix = "demo:";

// How much a port may do; each level includes those before it.
enum class Control {
    Requests,  // the nodes run elsewhere
    Processes, // act() works
    Members,   // addNode() works too: the cluster is temporary, so a join need not be undone
};

// How a run names its keys in the store.
enum class Naming {
    Random,    // storyKeyPrefix and a random number, for programs on clusters with other clients
    Short,     // shortKeyPrefix and the script's name, with a number if that is taken: for people to read
    AsWritten, // the cluster is new, and has no other clients
};

class ClusterPort {
public:
    using Ready = std::function<void(const Result<QList<QUrl>>& nodes)>;

    virtual ~ClusterPort() = default;

    virtual Control control() const = 0;
    virtual Naming naming() const { return Naming::Random; }
    // Called before each run. Calls ready once, now or later, with the addresses of some nodes.
    virtual void prepare(const Script& script, Ready ready) = 0;
    // Begins the act; the runner finds out through the API when it has taken effect.
    virtual void act(const QString& /*node*/, NodeAct /*act*/) {}
    // Starts a node that joins the ring. Returns its name and HTTP address.
    [[nodiscard]] virtual Result<MemberSnapshot> addNode();
};

// The members that have tokens or are about to get some.
QList<MemberSnapshot> ringMembers(const ClusterSnapshot& cluster);
// The fewest nodes on which the script's roles can be played.
int nodesForRoles(const Script& script);

// Returns a sentence that says what the script needs and the cluster lacks; empty if the script can run.
QString whyNotPlayable(const Script& script, const ClusterSnapshot& cluster, Control control,
                       Injection injection);

} // namespace ringmaster::scenario
