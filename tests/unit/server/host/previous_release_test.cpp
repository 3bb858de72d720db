// SPDX-License-Identifier: GPL-3.0-or-later
// Before an upgrade is finalized, a node writes and sends nothing that the release with peer protocol 9
// cannot read. The readers here are those of that release, and must not change.
#include "nodecore/base/bytes.h"
#include "nodecore/server/host/upgrade/version_in_use.h"
#include "tests/unit/engine/node/folder_cluster.h"

#include <QtTest>

using namespace ringmaster;

namespace {

constexpr quint16 previousProtocol = 9;
constexpr qsizetype longest = 65536;

// One letter for each field: 1, 2, 4 and 8 bytes; v: a varint; t: a text; s: a list of slots; o: an optional
// list of slots.
bool hasLayout(QByteArrayView bytes, QByteArrayView layout)
{
    ByteReader from(bytes);
    for (const char field : layout) {
        if (field == 'v')
            from.varint();
        else if (field == 't')
            from.text(longest);
        else if (field == 's' || (field == 'o' && from.u8() == 1))
            for (quint64 slots = from.count(2, longest); slots > 0; --slots)
                from.u16();
        else if (field != 'o')
            for (int left = field - '0'; left > 0; --left)
                from.u8();
    }
    return from.finished();
}

bool isMemberTable(QByteArrayView bytes)
{
    ByteReader from(bytes);
    bool areRecords = true;
    for (quint64 members = from.count(1, longest); members > 0; --members)
        areRecords = hasLayout(from.view(longest), "8t81ttt8so814vt8141814") && areRecords;
    return areRecords && from.finished();
}

QByteArray entryOf(Store& store, const char* name)
{
    return store.side(SideTable::Meta, name).value_or(std::nullopt).value_or(QByteArray());
}

bool hasRoundNumber(const wire::Message& message)
{
    if (const auto* check = std::get_if<wire::ReapCheckRequest>(&message))
        return check->round != 0;
    if (const auto* reap = std::get_if<wire::ReapRequest>(&message))
        return reap->round != 0;
    const auto* vote = std::get_if<wire::ReapCheckReply>(&message);
    return vote != nullptr && vote->highestRound != 0;
}

} // namespace

class PreviousReleaseTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theEntriesThatItReadsKeepTheirLayout()
    {
        FolderCluster cluster(3);
        cluster.network().useVersion(previousProtocol);
        QVERIFY(cluster.begin() && cluster.deleteAndReapAll());
        cluster.stop(1);
        cluster.restoreStore(2, *cluster.takeFolder(2), VirtualDisk::Restored::Copied);
        cluster.start(2);
        cluster.runFor(std::chrono::seconds(1));
        for (int i = 0; i < cluster.size(); ++i) {
            QVERIFY(hasLayout(entryOf(cluster.store(i), "identity"), "tt14"));
            QVERIFY(hasLayout(entryOf(cluster.store(i), "actor"), "8"));
            QVERIFY(isMemberTable(entryOf(cluster.store(i), "members")));
        }
    }

    void roundsOfReapingHaveNumbersOnlyAfterFinalizing_data()
    {
        QTest::addColumn<int>("protocol");
        QTest::newRow("before") << int{previousProtocol};
        QTest::newRow("after") << int{protocolVersion};
    }

    void roundsOfReapingHaveNumbersOnlyAfterFinalizing()
    {
        QFETCH(const int, protocol);
        FolderCluster cluster(3);
        cluster.network().useVersion(static_cast<quint16>(protocol));
        bool sawNumber = false;
        cluster.network().watch([&](int, int, VirtualNetwork::Fate, QByteArrayView bytes, MonoTime) {
            sawNumber = sawNumber || hasRoundNumber(wire::decode(bytes).value_or(wire::Probe{}));
        });
        QVERIFY(cluster.begin() && cluster.deleteAndReapAll());
        QCOMPARE(sawNumber, protocol > previousProtocol);
        QCOMPARE(entryOf(cluster.store(0), "reap rounds").isEmpty(), protocol == previousProtocol);
    }

    void aNewFolderThatNoMemberHasAcceptedNamesNoLaterProtocol()
    {
        MemoryStore store(MemoryStore::Commit::AtOnce);
        const VersionInUse fresh = recallVersionInUse(store, {}).value_or(VersionInUse{});
        WriteBatch batch;
        rememberVersionInUse(batch, fresh);
        store.write(std::move(batch), [](const Result<void>&) {});
        const QByteArray entry = entryOf(store, "protocol in use");
        QCOMPARE(ByteReader(entry).u16(), previousProtocol);
        QCOMPARE(recallVersionInUse(store, {}).value_or(VersionInUse{}).version, protocolVersion);
    }

    void aSingleNodeOfThePreviousProtocolStaysOnIt()
    {
        constexpr VersionInUse previous{protocolVersion - 1, false};
        MemoryStore store(MemoryStore::Commit::AtOnce);
        WriteBatch batch;
        rememberVersionInUse(batch, previous);
        store.write(std::move(batch), [](const Result<void>&) {});
        const VersionInUse recalled = recallVersionInUse(store, {}).value_or(VersionInUse{});
        QCOMPARE(recalled, previous);
        QCOMPARE(afterMeeting(recalled, OwnRole::Member, {}), (VersionInUse{previous.version, true}));
    }

    void aSingleNodeKeepsItsProtocolWhenANewcomerJoins()
    {
        MemoryStore store(MemoryStore::Commit::AtOnce);
        const auto put = [&store](const QByteArray& name, const QByteArray& value) {
            WriteBatch batch;
            batch.put(SideTable::Meta, name, value);
            store.write(std::move(batch), [](const Result<void>&) {});
        };
        const auto afterJoin = [&store] {
            return afterMeeting(recallVersionInUse(store, {}).value_or(VersionInUse{}), OwnRole::Member, {});
        };
        ByteWriter unsettled;
        unsettled.u16(previousProtocol);
        unsettled.u8(0);
        put("protocol in use", unsettled.take());
        put("actor", "12345678");
        QCOMPARE(afterJoin(), (VersionInUse{10, true})); // it may have stored content types
        put("store standing", "written since protocol 10");
        QCOMPARE(afterJoin(), (VersionInUse{10, true}));
    }
};

QTEST_GUILESS_MAIN(PreviousReleaseTest)
#include "previous_release_test.moc"
