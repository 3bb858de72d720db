// SPDX-License-Identifier: GPL-3.0-or-later
// The checks of sqlite_segments_test notice the mutants of segments.
#include "tests/sim/mutants.h"
#include "tests/unit/io/sqlite/stepped_store.h"

using namespace ringmaster;

class SegmentMutantsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSkippedBlockIsNoticed()
    {
        isCaught(Mutant::SkipDamagedBlocks, contract::aDamagedBlockFailsItsReads);
    }
    void aDroppedMarkerIsNoticed() { isCaught(Mutant::DropMarkersEarly, contract::aRemovalOutlivesAMerge); }

private:
    static void isCaught(Mutant mutant, bool (*holds)())
    {
        sim::become(Mutant::None);
        QVERIFY(holds());
        sim::become(mutant);
        QVERIFY(!holds());
    }
};

QTEST_GUILESS_MAIN(SegmentMutantsTest)
#include "segment_mutants_test.moc"
