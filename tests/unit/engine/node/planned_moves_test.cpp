// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/planned_moves.h"
#include "tests/support/virtual_time.h"

#include <QTest>

using namespace ringmaster;

namespace {

// One object in each slot.
std::vector<quint64> objectsIn(const std::vector<wire::CountsRequest::Range>& ranges)
{
    std::vector<quint64> objects;
    for (const auto& range : ranges)
        objects.push_back(static_cast<quint64>(SlotRange{range.first, range.last}.slots()));
    return objects;
}

} // namespace

class PlannedMovesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void countsWhatEachNodeCopies()
    {
        const SlotRange early{Slot{0}, Slot{99}};
        const SlotRange late{Slot{50}, Slot{149}};
        PlannedMoves moves(
            {{early, NodeId{1}, NodeId{2}}, {late, NodeId{1}, NodeId{3}}, {late, NodeId{4}, NodeId{4}}});
        QCOMPARE(moves.sources(), std::vector<NodeId>{NodeId{1}});
        const auto ranges = moves.rangesOf(NodeId{1});
        QCOMPARE(ranges.size(), size_t{3});
        moves.counted(NodeId{1}, {1, 2}, 10); // an answer to something else
        QCOMPARE(moves.sources().size(), size_t{1});
        moves.counted(NodeId{1}, {5, 70, 900}, 10);
        QVERIFY(moves.sources().empty());
        const std::vector<PlannedFlow> flows = moves.flows();
        QCOMPARE(flows.size(), size_t{3});
        QCOMPARE(flows[0].objects, quint64{75});
        QCOMPARE(flows[1].objects, quint64{970});
        QCOMPARE(flows[1].bytes, quint64{9700});
        QCOMPARE(flows[2].objects, quint64{0});
    }

    // Many nodes join a single one: all copy from it, each slot as often as it gets replicas.
    void anyPlanCanBeAskedFor()
    {
        std::vector<RingMember> members{{NodeId{1}, {lastSlot}, {}}};
        const HashRing before(members, 3);
        for (quint64 node = 2; node < 34; ++node) {
            members.push_back({NodeId{node}, {}, {}});
            for (int slot = static_cast<int>(node); slot < slotCount; slot += 32)
                members.back().tokens.push_back(Slot{static_cast<quint16>(slot)});
        }
        const RingPlan plan = planRing(before, HashRing(members, 3));
        QVERIFY(plan.moves.size() > 60'000);
        PlannedMoves moves(plan.moves);
        const wire::CountsRequest request{wire::RequestId::received(1, 1), moves.rangesOf(NodeId{1})};
        QVERIFY(wire::decode(wire::encode(request)) == wire::Message(request));
        moves.counted(NodeId{1}, objectsIn(request.ranges), 1);
        for (const PlannedFlow& flow : moves.flows())
            QCOMPARE(flow.objects, static_cast<quint64>(flow.slots));
    }
};

QTEST_GUILESS_MAIN(PlannedMovesTest)
#include "planned_moves_test.moc"
