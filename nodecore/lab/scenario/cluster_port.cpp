// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/cluster_port.h"

#include <algorithm>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

bool writesOrdinaryKey(const Script& script)
{
    return std::ranges::any_of(script.statements(), [&](const Statement& statement) {
        const bool writes = statement.subject == Subject::Request && !isRead(statement.verb) &&
                            statement.verb != Verb::Delete;
        return writes && !std::ranges::find(script.keys, statement.key, &ScriptKey::name)->isStrict();
    });
}

} // namespace

Result<MemberSnapshot> ClusterPort::addNode()
{
    return failure(ErrorCode::Unavailable, u"no node can be added to this cluster"_s);
}

QList<MemberSnapshot> ringMembers(const ClusterSnapshot& cluster)
{
    QList<MemberSnapshot> members = cluster.members;
    members.removeIf(
        [](const MemberSnapshot& each) { return hasLeftRing(each) || each.state == MemberState::Standby; });
    return members;
}

int nodesForRoles(const Script& script)
{
    qsizetype last = -1;
    for (const QString& node : script.nodes())
        last = std::max(last, walkRoles().indexOf(node));
    return last < 0 ? 0 : std::max(3, int(last) + 1);
}

QString whyNotPlayable(const Script& script, const ClusterSnapshot& cluster, Control control,
                       Injection injection)
{
    const QList<MemberSnapshot> members = ringMembers(cluster);
    const int needed = nodesForRoles(script);
    if (script.has(Verb::Join) && control < Control::Members)
        return u"It adds a node, which would stay in this cluster."_s;
    if (script.has(Subject::Process) && control < Control::Processes)
        return u"It kills or pauses nodes, and this program has not started them."_s;
    if (script.has(Subject::Fault) && injection == Injection::Disabled)
        return u"It injects faults, and the nodes run without --enable-fault-injection."_s;
    if (script.has(Subject::Fault) && injection == Injection::Forbidden)
        return u"It injects faults, which only an admin may do."_s;
    if (std::ranges::any_of(script.keys, &ScriptKey::isStrict) && cluster.strict.isEmpty())
        return script.has(Verb::Lock) ? u"It takes a lock, and this cluster has no strict prefix."_s
                                      : u"It has a strict key, and this cluster has no strict prefix."_s;
    if (writesOrdinaryKey(script) && cluster.strict.covers(storyKeyPrefix))
        return u"It needs an ordinary key, and this cluster's keys are strict."_s;
    if (members.size() < needed)
        return u"It needs %1 nodes, and this cluster has %2."_s.arg(needed).arg(members.size());
    if (needed > 0 && cluster.replicas != 3)
        return u"It needs N = 3, and this cluster has N = %1."_s.arg(cluster.replicas);
    for (const QString& node : script.nodes()) {
        const auto isNamed = [&node](const MemberSnapshot& member) { return member.name == node; };
        if (!node.startsWith(u'{') && std::none_of(members.begin(), members.end(), isNamed))
            return u"It names %1, which is not on this cluster's ring."_s.arg(node);
    }
    return {};
}

} // namespace ringmaster::scenario
