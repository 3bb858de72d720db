// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/replica/recent_sets.h"
#include "tests/support/virtual_time.h"

#include <QTest>

using namespace ringmaster;

namespace {

QByteArray largeSetOf(const Key& key)
{
    SiblingSet set;
    set.write(key, {}, QByteArray(RecentSets::leastBytes, 'v'), ActorId{1}, {});
    return set.encoded();
}

QByteArray valueIn(const Result<SiblingSet>& set)
{
    return set.value().allSiblings().at(0).value;
}

} // namespace

class RecentSetsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theSameBytesAreDecodedOnceForAMoment()
    {
        EventQueue queue;
        VirtualClock clock(queue);
        RecentSets recent(clock);
        const Key key = Key::placeholder();
        const QByteArray bytes = largeSetOf(key);
        const QByteArray first = valueIn(recent.decode(key, bytes));
        QVERIFY(valueIn(recent.decode(key, bytes)).isSharedWith(first));
        clock.beginAt(std::chrono::seconds(1));
        QVERIFY(!valueIn(recent.decode(key, bytes)).isSharedWith(first));
    }

    void aDamagedCopyAndAnotherKeyAreVerified()
    {
        EventQueue queue;
        const VirtualClock clock(queue);
        RecentSets recent(clock);
        const Key key = Key::placeholder();
        QByteArray bytes = largeSetOf(key);
        QVERIFY(recent.decode(key, bytes));
        QVERIFY(!recent.decode(Key::fromBytes("another key").value(), bytes));
        bytes.back() = 'w';
        QVERIFY(!recent.decode(key, bytes));
        recent.remember(key, bytes, SiblingSet::decodeForRepair(key, bytes).value());
        QVERIFY(!recent.decode(key, bytes));
    }
};

QTEST_GUILESS_MAIN(RecentSetsTest)
#include "recent_sets_test.moc"
