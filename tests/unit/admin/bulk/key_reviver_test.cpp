// SPDX-License-Identifier: GPL-3.0-or-later
// An undo whose first read still shows the removed value.
#include "nodecore/admin/bulk/key_reviver.h"
#include "nodecore/client/snapshot_builder.h"
#include "tests/support/patience.h"
#include "tests/unit/client/fake_node.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// ofAllPrimaries: answers a read with R = N. Other reads find the value that the delete has removed.
std::optional<Revival> undoWith(const FakeAnswer& ofAllPrimaries)
{
    const FakeNode node([&](const FakeRequest& request) {
        return request.query.contains("r=3") ? ofAllPrimaries : FakeAnswer::json(200, fake::value("old"));
    });
    const QStringList names{u"n1"_s, u"n2"_s, u"n3"_s};
    QJsonArray members;
    for (const QString& name : names)
        members.append(fake::member(name, node.address(), true));
    SnapshotBuilder cluster;
    cluster.setMembers(node.url(), membersFrom(fake::members(names.first(), members)).value());
    cluster.setRing(ringFrom(fake::ring(names)).value());

    Retries retries(std::chrono::milliseconds(200));
    KeyReviver reviver(cluster.snapshot(), {node.url()}, retries);
    std::optional<Revival> outcome;
    QObject::connect(&reviver, &KeyReviver::keyDone, &reviver,
                     [&outcome](const RemovedKey&, Revival done) { outcome = done; });
    reviver.add({"k", {{u"00000000000000bb:3"_s}}});
    return QTest::qWaitFor([&reviver] { return reviver.isIdle(); }, patienceMs) ? outcome : std::nullopt;
}

} // namespace

class KeyReviverTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aKeyIsBackIfNoPrimaryHasTheTombstone()
    {
        QVERIFY(undoWith(FakeAnswer::json(200, fake::value("old"))) == Revival::Back);
    }
    void aSilentPrimaryMayHaveTheTombstone() { QVERIFY(undoWith(FakeAnswer::hangUp()) == Revival::Failed); }
};

QTEST_GUILESS_MAIN(KeyReviverTest)
#include "key_reviver_test.moc"
