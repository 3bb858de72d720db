// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/cluster_facts.h"

#include "nodecore/client/member_calls.h"
#include "nodecore/engine/ring/partitioner.h"

#include <QCoreApplication>

#include <algorithm>
#include <tuple>

namespace ringmaster {
namespace {

template <class T>
const T* named(const QList<T>& list, const QString& name)
{
    const auto found = std::find_if(list.begin(), list.end(), [&](const T& one) { return one.name == name; });
    return found == list.end() ? nullptr : &*found;
}

// Compare what ClusterRing and availabilityOf() use.
bool haveSameRing(const ClusterSnapshot& a, const ClusterSnapshot& b)
{
    return a.replicas == b.replicas && a.tokens == b.tokens &&
           std::equal(a.members.begin(), a.members.end(), b.members.begin(), b.members.end(),
                      [](const MemberSnapshot& one, const MemberSnapshot& other) {
                          return one.zone == other.zone && one.capacity == other.capacity;
                      });
}

bool haveSameReach(const ClusterSnapshot& a, const ClusterSnapshot& b)
{
    const auto linksOf = [](const MemberSnapshot& member) {
        return std::tuple(member.state.text(), member.hasAnswered, member.cannotReach);
    };
    return a.connected == b.connected && a.problem == b.problem && a.readQuorum == b.readQuorum &&
           a.writeQuorum == b.writeQuorum && a.strict == b.strict && reachOf(a) == reachOf(b) &&
           std::equal(a.members.begin(), a.members.end(), b.members.begin(), b.members.end(),
                      [&](const MemberSnapshot& one, const MemberSnapshot& other) {
                          return linksOf(one) == linksOf(other);
                      });
}

} // namespace

const NodeRow* ClusterFacts::node(const QString& name) const
{
    return named(nodes, name);
}

const MemberSnapshot* ClusterFacts::member(const QString& name) const
{
    return findMember(snapshot.members, name);
}

ClusterFacts clusterFacts(const ClusterSnapshot& snapshot, const QList<ProcessStatus>& processes,
                          const NodeHues& hues, qint64 agedMs, const ClusterFacts& before)
{
    ClusterFacts facts;
    facts.snapshot = snapshot;
    for (MemberSnapshot& member : facts.snapshot.members)
        member.unreachableMs += member.reachable ? 0 : agedMs;
    const bool isSameRing = haveSameRing(before.snapshot, snapshot);
    facts.ring = isSameRing ? before.ring : ClusterRing(snapshot);
    const bool isSameReach =
        isSameRing && !before.availability.headline.isEmpty() && haveSameReach(before.snapshot, snapshot);
    facts.availability = isSameReach ? before.availability : availabilityOf(snapshot, facts.ring);
    facts.sides = isSameReach ? before.sides : sidesOf(snapshot, facts.ring);
    facts.hues = hues;
    facts.actors = before.actors;
    facts.actors.learn(snapshot.members);
    facts.nodes = nodeRows(snapshot, processes, hues, agedMs);
    return facts;
}

Position positionIn(const ClusterFacts& facts, const Key& key)
{
    return positionOf(partitionerNamed(facts.snapshot.partitioner).value_or(Partitioner::Md5), key);
}

QList<int> primariesOf(const ClusterFacts& facts, const Key& key)
{
    return facts.ring.primaries(slotOf(positionIn(facts, key)));
}

QString clockWords(const ClusterFacts& facts, const QList<QPair<QString, quint64>>& clock)
{
    return facts.actors.clockText(clock);
}

QString dotWords(const ClusterFacts& facts, const QString& dot)
{
    return facts.actors.dotText(dot);
}

QString actorLegend()
{
    return QCoreApplication::translate(
        "ClusterFacts",
        "n2:3 is a version that n2 has written, with its counter.\n"
        "n2', n2'' and n2'3 are n2 too: a node counts anew, for example after it has handed over data.\n"
        "n2*abc is n2 too, for a write that keeps an earlier version from n2 beside it.");
}

} // namespace ringmaster
