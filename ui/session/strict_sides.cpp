// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/strict_sides.h"

#include "nodecore/engine/ring/reach/key_access.h"
#include "ui/session/cluster_source.h"
#include "ui/session/words.h"

#include <QCoreApplication>

#include <vector>

namespace ringmaster {
namespace {

struct StrictSidesText {
    Q_DECLARE_TR_FUNCTIONS(StrictSides)
};

// Returns the key's primaries on the side that has their majority; none if there is no such side.
QStringList decidingPrimaries(const ClusterFacts& facts, const Key& key)
{
    for (const ClusterSide& side : facts.sides) {
        if (!lacksMajority(side.members, facts, key))
            return primariesAmong(side.members, facts, key);
    }
    return {};
}

} // namespace

bool isStrict(const ClusterFacts& facts, const Key& key)
{
    return facts.snapshot.strict.covers(key.bytes());
}

const KindTraits& traitsOfKey(const ClusterFacts& facts, const Key& key)
{
    return traitsOfKey(isStrict(facts, key));
}

int majorityFor(const ClusterFacts& facts, const Key& key)
{
    return majorityOf(static_cast<size_t>(primariesOf(facts, key).size()));
}

QStringList primariesAmong(const QStringList& members, const ClusterFacts& facts, const Key& key)
{
    QStringList primaries;
    for (const int index : primariesOf(facts, key)) {
        if (const QString& name = facts.snapshot.members.at(index).name; members.contains(name))
            primaries.append(name);
    }
    primaries.sort();
    return primaries;
}

bool lacksMajority(const QStringList& members, const ClusterFacts& facts, const Key& key)
{
    if (!isStrict(facts, key))
        return false;
    const std::vector<MemberReach> reach = reachOf(facts.snapshot);
    KeyNodes nodes;
    for (const int index : primariesOf(facts, key)) {
        const MemberReach& primary = reach.at(static_cast<size_t>(index));
        ++nodes.replicas;
        if (members.contains(primary.name))
            nodes.primaries += Headcount::of(primary);
    }
    return !nodes.access({}).canReadStrict;
}

bool isUndecided(const ClusterFacts& facts, const Key& key)
{
    return isStrict(facts, key) && !facts.sides.isEmpty() && decidingPrimaries(facts, key).isEmpty();
}

QString decidingNode(const ClusterFacts& facts, const Key& key)
{
    return isStrict(facts, key) && facts.sides.size() > 1 ? decidingPrimaries(facts, key).value(0)
                                                          : QString();
}

NodeClient& clientFor(const Key& key, ClusterSource& source, const ClusterFacts& facts)
{
    const QString node = decidingNode(facts, key);
    return node.isEmpty() ? source.client() : source.clientOf(node);
}

QString strictSidesWords(const ClusterFacts& facts, const Key& key)
{
    if (isUndecided(facts, key))
        return (facts.sides.size() > 1
                    ? StrictSidesText::tr(
                          "No side has %1 of this strict key's primaries, so nobody can read or "
                          "write it. Its copies may be old.")
                    : StrictSidesText::tr(
                          "Fewer than %1 of this strict key's primaries can vote, so nobody can read "
                          "or write it. Its copies may be old."))
            .arg(majorityFor(facts, key));
    if (decidingNode(facts, key).isEmpty())
        return {};
    return StrictSidesText::tr("Only the side of %1 can read and write this strict key.")
        .arg(listed(decidingPrimaries(facts, key), StrictSidesText::tr("and")));
}

} // namespace ringmaster
