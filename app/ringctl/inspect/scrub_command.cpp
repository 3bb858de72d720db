// SPDX-License-Identifier: GPL-3.0-or-later
// scrub: makes all nodes read their disks and verify the checksums.
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/protocol/route.h"

#include <QElapsedTimer>
#include <QJsonArray>

#include <algorithm>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds pollInterval{100};

struct NodeScrub {
    QString node;
    QString problem; // why the node does not take part; otherwise empty
    qint64 passesBefore = 0;
    ClientIntegrity before;
    ClientIntegrity after;
    qint64 unreadable = 0; // slots of this pass

    // True after a complete pass; damage may still be waiting for repair.
    bool isOver() const { return !problem.isEmpty() || after.scrubPasses > passesBefore; }
    qint64 found() const { return after.damagedRecords - before.damagedRecords; }
    qint64 repaired() const { return after.repairedRecords - before.repairedRecords; }
    qint64 hints() const { return after.damagedHints - before.damagedHints; }
};

// A node that fails to answer once is not asked again.
class ScrubRun {
public:
    explicit ScrubRun(Members members)
        : m_asked(std::move(members))
    {
        for (const MemberSnapshot& member : std::as_const(m_asked))
            m_nodes.append({member.name, {}, 0, {}, {}});
        look();
        for (NodeScrub& node : m_nodes)
            node.before = node.after;
        countUnreadable();
        askRemaining<qint64>(
            m_asked, m_nodes,
            [](NodeClient& client, QObject* context, ClientCallback<qint64> done) {
                client.scrub(context, std::move(done));
            },
            [](NodeScrub& node, qint64 passes) { node.passesBefore = passes; });
    }

    // Waits for the pass, and up to 5 s more for repairs. Returns false if a node has not finished at the
    // deadline.
    bool wait(const QElapsedTimer& clock, qint64 deadlineMs)
    {
        constexpr int looksForRepair = 50;
        int left = looksForRepair;
        for (;;) {
            look();
            const bool over = std::all_of(m_nodes.begin(), m_nodes.end(),
                                          [](const NodeScrub& node) { return node.isOver(); });
            const bool sound = std::all_of(m_nodes.begin(), m_nodes.end(), [](const NodeScrub& node) {
                return !node.problem.isEmpty() || node.after.damagedNow == 0;
            });
            if (over && (sound || left-- == 0))
                return true;
            if (clock.elapsed() > deadlineMs)
                return over;
            pauseFor(pollInterval);
        }
    }

    // The nodes count since their start, so the second call leaves the difference.
    void countUnreadable()
    {
        askRemaining<QJsonObject>(
            m_asked, m_nodes,
            [](NodeClient& client, QObject* context, ClientCallback<QJsonObject> done) {
                client.json(route::stats, context, std::move(done));
            },
            [](NodeScrub& node, const QJsonObject& stats) {
                node.unreadable =
                    stats["integrity"_L1]["scrub"_L1]["unreadable"_L1].toInteger() - node.unreadable;
            });
    }

    const QList<NodeScrub>& nodes() const { return m_nodes; }

private:
    void look()
    {
        askRemaining<ClientStats>(
            m_asked, m_nodes,
            [](NodeClient& client, QObject* context, ClientCallback<ClientStats> done) {
                client.stats(context, std::move(done));
            },
            [](NodeScrub& node, const ClientStats& stats) { node.after = stats.integrity; });
    }

    Members m_asked;
    QList<NodeScrub> m_nodes;
};

struct ScrubSum {
    qint64 found = 0;
    qint64 left = 0;
    QStringList unreadable;    // nodes
    qint64 contradictions = 0; // since the nodes started
    bool isWhole = true;       // every member took part
};

ScrubSum sumOf(const QList<NodeScrub>& nodes)
{
    ScrubSum sum;
    for (const NodeScrub& node : nodes) {
        sum.isWhole = sum.isWhole && node.problem.isEmpty();
        sum.found += node.found() + node.hints();
        if (node.unreadable > 0)
            sum.unreadable.append(node.node);
        sum.left += node.after.damagedNow;
        sum.contradictions += node.after.contradictions;
    }
    return sum;
}

QJsonObject scrubJson(const QList<NodeScrub>& nodes, const ScrubSum& sum, bool isOver)
{
    QJsonArray list;
    for (const NodeScrub& node : nodes) {
        QJsonObject object{{u"node"_s, node.node}};
        if (!node.problem.isEmpty()) {
            object.insert(u"error"_s, node.problem);
        } else {
            object.insert(u"objects"_s, node.after.scrubbedObjects);
            object.insert(u"damaged_records"_s, node.found());
            object.insert(u"repaired_records"_s, node.repaired());
            object.insert(u"damaged_now"_s, node.after.damagedNow);
            object.insert(u"damaged_hints"_s, node.hints());
            object.insert(u"unreadable"_s, node.unreadable);
            object.insert(u"contradictions"_s, node.after.contradictions);
        }
        list.append(object);
    }
    return {{u"nodes"_s, list}, {u"found"_s, sum.found}, {u"damaged_now"_s, sum.left}, {u"over"_s, isOver}};
}

void printScrub(const QList<NodeScrub>& nodes, const ScrubSum& sum)
{
    QList<QStringList> rows;
    for (const NodeScrub& node : nodes) {
        if (node.problem.isEmpty())
            rows.append({node.node, QString::number(node.after.scrubbedObjects),
                         QString::number(node.found()), QString::number(node.repaired()),
                         QString::number(node.after.damagedNow)});
        else
            rows.append({node.node, u"-"_s, u"-"_s, u"-"_s, u"-"_s, node.problem});
    }
    print(table({u"NODE"_s, u"READ"_s, u"DAMAGED"_s, u"REPAIRED"_s, u"LEFT"_s, {}}, rows, {1, 2, 3, 4}));
    if (sum.isWhole && std::ranges::all_of(nodes, &NodeScrub::isOver) && sum.found == 0 && sum.left == 0 &&
        sum.unreadable.isEmpty())
        print(u"All checksums are correct."_s);
    if (sum.found > 0)
        print(u"A disk or the memory of a node has corrupted data. Check the machine."_s);
    if (sum.left > 0)
        print(u"The remaining damage will be repaired when the other replicas can be reached; /api/v1/stats "
              "names the keys."_s);
    if (!sum.unreadable.isEmpty())
        print(
            u"Parts of the store of %1 cannot be read. Such a node rebuilds its store now, and is refilled; if it cannot, its log says why."_s
                .arg(sum.unreadable.join(u", "_s)));
    if (sum.contradictions > 0)
        print(u"%1 had two different contents under one dot since the nodes started: see the nodes' logs."_s
                  .arg(counted(sum.contradictions, u"version"_s)));
    if (!sum.isWhole)
        print(u"Some nodes did not take part: run the command again when they are back."_s);
}

ExitCode scrub(const Invocation& in)
{
    if (const auto refused = refuseRoleBelow(in, UserRole::Operator))
        return *refused;
    const auto seconds = in.intValue(u"timeout"_s, 1, 7 * 86'400);
    if (!seconds)
        return fail(seconds.error(), in.json);
    const auto members = membersToAsk(in);
    if (!members)
        return fail(members.error(), in.json);
    QElapsedTimer clock;
    clock.start();
    ScrubRun run(*members);
    const bool isOver = run.wait(clock, qint64{1000} * *seconds);
    run.countUnreadable();
    const ScrubSum sum = sumOf(run.nodes());
    if (in.json)
        printJson(scrubJson(run.nodes(), sum, isOver));
    else
        printScrub(run.nodes(), sum);
    if (!isOver && !in.json)
        note(u"The nodes are still scrubbing after %1 and continue in the background."_s.arg(
            counted(*seconds, u"second"_s)));
    return isOver && sum.isWhole && sum.left == 0 && sum.unreadable.isEmpty() ? ExitCode::Ok
                                                                              : ExitCode::Failed;
}

} // namespace

QList<Command> scrubCommands()
{
    return {{u"scrub"_s,
             {},
             0,
             u"Read all data on all disks now and verify the checksums."_s,
             u"Nodes do this slowly in the background (ringnode --scrub-days). This command starts it on all "
             "nodes and waits for the end. Damaged records are repaired from other replicas. Exit code 1 if "
             "damage is left or a node did not take part."_s,
             {{u"timeout"_s, u"How long to wait (default 3600)."_s, u"SECONDS"_s, u"3600"_s}},
             scrub}};
}

} // namespace ringmaster::ctl
