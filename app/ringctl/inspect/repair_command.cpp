// SPDX-License-Identifier: GPL-3.0-or-later
// repair: starts anti-entropy on all nodes and waits for it.
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"

#include <QElapsedTimer>
#include <QJsonArray>

#include <algorithm>
#include <utility>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

struct NodeRepair {
    QString node;
    QString problem; // why the node does not take part; otherwise empty
    int peers = 0;
    bool busy = true;
    ClientRepair before;
    ClientRepair after;
    QStringList unreached = {}; // members that answer this command, but not the node
    bool isFull = false;

    qint64 given() const { return after.objectsGiven - before.objectsGiven; }
    qint64 taken() const { return after.objectsTaken - before.objectsTaken; }
};

// A node that fails to answer once is not asked again.
class RepairRun {
public:
    RepairRun(Members members, std::optional<Slot> slot)
        : m_asked(std::move(members))
        , m_slot(slot)
    {
        for (const MemberSnapshot& member : std::as_const(m_asked))
            m_nodes.append({member.name, {}, 0, true, {}, {}});
        look();
        for (NodeRepair& node : m_nodes)
            node.before = node.after;
    }

    void begin()
    {
        askRemaining<int>(
            m_asked, m_nodes,
            [this](NodeClient& client, QObject* context, ClientCallback<int> done) {
                client.repair(m_slot, context, std::move(done));
            },
            [](NodeRepair& node, int peers) {
                node.peers = peers;
                node.busy = true;
            });
    }

    // Returns false if a node is still busy at the deadline.
    bool waitUntilIdle(const QElapsedTimer& clock, qint64 deadlineMs)
    {
        look();
        while (isBusy()) {
            if (clock.elapsed() > deadlineMs)
                return false;
            pauseFor(std::chrono::milliseconds(100));
            look();
        }
        return true;
    }

    // A node compares its data only with the members that it reaches.
    void noteObstacles()
    {
        const auto note = [this](NodeRepair& node, const ClusterSnapshot& view) {
            for (const MemberSnapshot& member : view.members) {
                const bool isAsked =
                    std::ranges::count(std::as_const(m_asked), member.name, &MemberSnapshot::name) > 0;
                if (member.name == node.node)
                    node.isFull = !member.takesWrites;
                else if (isAsked && !member.reachable)
                    node.unreached.append(member.name);
            }
        };
        askRemaining<ClusterSnapshot>(
            m_asked, m_nodes,
            [](NodeClient& client, QObject* context, ClientCallback<ClusterSnapshot> done) {
                askForMembers(client, context, std::move(done));
            },
            note);
    }

    const QList<NodeRepair>& nodes() const { return m_nodes; }

private:
    bool isBusy() const
    {
        return std::any_of(m_nodes.begin(), m_nodes.end(),
                           [](const NodeRepair& node) { return node.problem.isEmpty() && node.busy; });
    }

    void look()
    {
        askRemaining<ClientStats>(
            m_asked, m_nodes,
            [](NodeClient& client, QObject* context, ClientCallback<ClientStats> done) {
                client.stats(context, std::move(done));
            },
            [](NodeRepair& node, const ClientStats& stats) {
                node.after = stats.repair;
                node.busy = stats.repair.busy;
            });
    }

    Members m_asked;
    std::optional<Slot> m_slot;
    QList<NodeRepair> m_nodes;
};

struct RepairSum {
    qint64 given = 0;
    qint64 taken = 0;
    qint64 divergentSlots = 0; // the largest number that a node found in its last round
    bool isWhole = true;       // every member took part
    bool isSplit = false;
    QStringList full = {};
};

RepairSum sumOf(const QList<NodeRepair>& nodes)
{
    RepairSum sum;
    for (const NodeRepair& node : nodes) {
        sum.isWhole = sum.isWhole && node.problem.isEmpty();
        if (!node.problem.isEmpty())
            continue;
        sum.isSplit = sum.isSplit || !node.unreached.isEmpty();
        if (node.isFull)
            sum.full.append(node.node);
        sum.given += node.given();
        sum.taken += node.taken();
        sum.divergentSlots = qMax(sum.divergentSlots, node.after.divergentSlots);
    }
    return sum;
}

QJsonObject repairJson(const QList<NodeRepair>& nodes, const RepairSum& sum, bool isIdle)
{
    QJsonArray list;
    for (const NodeRepair& node : nodes) {
        QJsonObject object{{u"node"_s, node.node}};
        if (!node.problem.isEmpty()) {
            object.insert(u"error"_s, node.problem);
        } else {
            object.insert(u"peers"_s, node.peers);
            object.insert(u"objects_given"_s, node.given());
            object.insert(u"objects_taken"_s, node.taken());
            object.insert(u"divergent_slots"_s, node.after.divergentSlots);
            object.insert(u"unreached"_s, QJsonArray::fromStringList(node.unreached));
        }
        list.append(object);
    }
    return {{u"nodes"_s, list},
            {u"objects_given"_s, sum.given},
            {u"objects_taken"_s, sum.taken},
            {u"divergent_slots"_s, sum.divergentSlots},
            {u"idle"_s, isIdle}};
}

void printRepair(const QList<NodeRepair>& nodes, const RepairSum& sum)
{
    QList<QStringList> rows;
    for (const NodeRepair& node : nodes) {
        if (node.problem.isEmpty())
            rows.append(
                {node.node, QString::number(node.peers), QString::number(node.given()),
                 QString::number(node.taken()),
                 node.unreached.isEmpty() ? QString() : u"cannot reach "_s + node.unreached.join(u", ")});
        else
            rows.append({node.node, u"-"_s, u"-"_s, u"-"_s, node.problem});
    }
    print(table({u"NODE"_s, u"PEERS"_s, u"SENT"_s, u"RECEIVED"_s, {}}, rows, {1, 2, 3}));
    print(u"%1 sent, %2 received; %3 left"_s.arg(counted(sum.given, u"object"_s))
              .arg(sum.taken)
              .arg(counted(sum.divergentSlots, u"divergent slot"_s)));
    if (sum.isSplit)
        print(u"Nodes that cannot reach each other were not compared, and may differ. Mend the network, then "
              "run the command again."_s);
    if (sum.divergentSlots > 0 && !sum.full.isEmpty())
        print(u"The disk of %1 takes no writes. Make room there, then run the command again."_s.arg(
            sum.full.join(u", ")));
    else if (sum.divergentSlots > 0)
        print(u"Writes during the repair make replicas differ for a moment. If the number stays above 0, run "
              "the command again."_s);
    if (!sum.isWhole)
        print(u"Some nodes did not take part: run the command again when they are back."_s);
}

Result<std::optional<Slot>> slotFrom(const Invocation& in)
{
    if (!in.isSet(u"slot"_s))
        return std::optional<Slot>();
    const auto number = in.intValue(u"slot"_s, 0, lastSlot.value);
    if (!number)
        return std::unexpected(number.error());
    return std::optional(Slot{static_cast<quint16>(*number)});
}

ExitCode repair(const Invocation& in)
{
    if (const auto refused = refuseRoleBelow(in, UserRole::Operator))
        return *refused;
    const auto slot = slotFrom(in);
    if (!slot)
        return fail(slot.error(), in.json);
    const auto seconds = in.intValue(u"timeout"_s, 1, 86'400);
    if (!seconds)
        return fail(seconds.error(), in.json);
    auto members = membersOf(in);
    if (!members)
        return fail(members.error(), in.json);
    // A former member is no replica. If its data is outdated, it never begins a comparison.
    members->removeIf(hasLeftRing);
    QElapsedTimer clock;
    clock.start();
    RepairRun run(*members, *slot);
    // Each pass counts what the one before has left. Hints that are being delivered can outlast a pass, so
    // the passes go on while that number falls.
    bool isIdle = true;
    RepairSum sum;
    for (int pass = 0; isIdle; ++pass) {
        run.begin();
        if (pass == 1)
            run.noteObstacles();
        isIdle = run.waitUntilIdle(clock, qint64{1000} * *seconds);
        const qint64 before = std::exchange(sum, sumOf(run.nodes())).divergentSlots;
        if ((pass > 0 && sum.divergentSlots == 0) || (pass > 1 && sum.divergentSlots >= before))
            break;
    }
    if (in.json)
        printJson(repairJson(run.nodes(), sum, isIdle));
    else
        printRepair(run.nodes(), sum);
    if (!isIdle && !in.json)
        note(u"The nodes are still repairing after %1 and continue in the background."_s.arg(
            counted(*seconds, u"second"_s)));
    return isIdle && sum.isWhole && !sum.isSplit && sum.divergentSlots == 0 ? ExitCode::Ok : ExitCode::Failed;
}

} // namespace

QList<Command> repairCommands()
{
    return {
        {u"repair"_s,
         {},
         0,
         u"Compare all replicas now and repair the differences."_s,
         u"Nodes do this regularly in the background. This command starts it on all nodes and waits for the "
         "end. Exit code 1 if differences are left, a node did not take part, or two nodes cannot reach each other."_s,
         {{u"slot"_s,
           u"Compare only this slot (0 to 65535), key by key; \"ringctl placement\" shows a key's slot."_s,
           u"N"_s},
          {u"timeout"_s, u"How long to wait (default 600)."_s, u"SECONDS"_s, u"600"_s}},
         repair}};
}

} // namespace ringmaster::ctl
