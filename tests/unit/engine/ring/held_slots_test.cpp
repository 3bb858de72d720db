// SPDX-License-Identifier: GPL-3.0-or-later
// Compares HeldSlots with RingView::holds() on random rings.
#include "nodecore/engine/ring/held_slots.h"

#include <QtTest>

using namespace ringmaster;

namespace {

HashRing randomRing(QRandomGenerator& random)
{
    std::vector<RingMember> members;
    for (quint64 node = random.bounded(5); node > 0; --node) {
        std::vector<Slot> tokens(1 + random.bounded(4));
        for (Slot& token : tokens) // often around the top
            token = Slot{quint16(random.bounded(3) == 0 ? random.bounded(-2, 2) : random.bounded(slotCount))};
        members.push_back({NodeId{node}, tokens, {}});
    }
    return {members, 2};
}

} // namespace

class HeldSlotsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void agreesWithTheRingsInAnyOrder()
    {
        const NodeId node{1};
        const Replication two{2, 1, 2};
        for (quint32 seed = 0; seed < 30; ++seed) {
            QRandomGenerator random(seed);
            const HashRing current = randomRing(random);
            const RingView rings(current, seed % 3 == 0 ? current : randomRing(random), two, two);
            HeldSlots held(rings, node);
            for (int i = 0; i < slotCount + 1000; ++i) {
                const Slot slot{quint16(i < slotCount ? i : random.bounded(slotCount))};
                if (held.contains(slot) != rings.holds(node, slot))
                    QFAIL(qPrintable(QStringLiteral("seed %1, slot %2").arg(seed).arg(slot.value)));
            }
        }
    }
};

QTEST_GUILESS_MAIN(HeldSlotsTest)
#include "held_slots_test.moc"
