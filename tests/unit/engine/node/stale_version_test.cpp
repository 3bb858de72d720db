// SPDX-License-Identifier: GPL-3.0-or-later
// A node asks for a finalize only if it knows that the cluster has had none.
#include "tests/unit/engine/node/folder_cluster.h"

#include <QtTest>

#include <chrono>
#include <vector>

using namespace ringmaster;

namespace {

// Asks for a TTL, an update, an index and a strict prefix.
std::vector<ErrorCode> refusalsOf(Node& node)
{
    std::vector<ErrorCode> codes;
    const auto written = [&codes](const RequestResult<PutResponse>& result) {
        codes.push_back(result.error().error.code);
    };
    const auto changed = [&codes](const Result<void>& result) { codes.push_back(result.error().code); };
    PutRequest expiring{.key = Key::placeholder(), .content = QByteArray("v"), .context = {}, .options = {}};
    PutRequest update = expiring;
    expiring.ttl = std::chrono::seconds(9);
    update.isUpdate = true;
    node.requests().put(expiring, written);
    node.requests().put(update, written);
    node.indexing().addIndex("a", changed);
    node.strictKeys().changeStrictPrefixes(*StrictPrefixes::from({"a"}), changed);
    return codes;
}

} // namespace

class StaleVersionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aStartingNodeIsUnavailableUntilItHasMetAMember()
    {
        FolderCluster cluster(3);
        cluster.network().useVersion(firstVersionWithTtl - 1);
        QVERIFY(cluster.begin());
        cluster.stop(1);
        cluster.start(1);
        QCOMPARE(refusalsOf(cluster.node(1)), std::vector(4, ErrorCode::Unavailable));
        QVERIFY(cluster.settle());
        QCOMPARE(refusalsOf(cluster.node(1)), std::vector(4, ErrorCode::Conflict));
    }
};

QTEST_GUILESS_MAIN(StaleVersionTest)
#include "stale_version_test.moc"
