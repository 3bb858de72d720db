// SPDX-License-Identifier: GPL-3.0-or-later
// Tests "ringctl scrub" after bytes were changed in a stopped node's database file.
#include "tests/cluster/chaos_cluster.h"

#include <QFile>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

QString keyNumber(int i)
{
    return u"key%1"_s.arg(i);
}

QString valueNumber(int i)
{
    return u"the value of key number %1, which is aaaa"_s.arg(i);
}

// Changes the last letter of every occurrence of the text in the file.
int damageValue(const QString& path, int i)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadWrite))
        return 0;
    QByteArray whole = file.readAll();
    const QByteArray value = valueNumber(i).toUtf8();
    int places = 0;
    for (qsizetype at = whole.indexOf(value); at >= 0; at = whole.indexOf(value, at + 1)) {
        whole[at + value.size() - 1] = 'z';
        ++places;
    }
    file.seek(0);
    return file.write(whole) == whole.size() ? places : 0;
}

} // namespace

class RingctlScrubTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void damageOnADiskIsFoundRepairedAndNeverRead();
    void aBlockThatCannotBeReadIsMendedAndReported();
};

void RingctlScrubTest::aBlockThatCannotBeReadIsMendedAndReported()
{
    ChaosCluster cluster(3);
    QVERIFY(cluster.start());
    const QByteArray key = "a-key-whose-name-is-long";
    QCOMPARE(cluster.ctl({u"put"_s, QString::fromLatin1(key), u"v"_s, u"--quorum"_s, u"3"_s}).exitCode, 0);
    QVERIFY(cluster.stop());
    QFile file(cluster.dataOf(1) + u"/ringmaster.db"_s);
    QVERIFY(file.open(QIODevice::ReadWrite));
    // The flags follow the name in its block, and not in the segment's index.
    const QByteArray damaged = file.readAll().replace(key + '\x03', key.toUpper() + '\x03');
    QVERIFY(file.seek(0) && file.write(damaged) == damaged.size());
    file.close();
    QVERIFY(cluster.start());
    const RingctlResult scrubbed = cluster.ctl({u"scrub"_s});
    QCOMPARE(scrubbed.exitCode, 0);
    const QByteArray status = cluster.ctl({u"status"_s}).output.simplified();
    QVERIFY2(status.contains("the store of n2 was damaged, and was rebuilt"), status.constData());
    QCOMPARE(cluster.ctl({u"get"_s, QString::fromLatin1(key)}, 1).exitCode, 0);
}

void RingctlScrubTest::damageOnADiskIsFoundRepairedAndNeverRead()
{
    constexpr int keys = 20;
    ChaosCluster cluster(3);
    QVERIFY(cluster.start());
    for (int i = 0; i < keys; ++i)
        QCOMPARE(cluster.ctl({u"put"_s, keyNumber(i), valueNumber(i), u"--quorum"_s, u"3"_s}).exitCode, 0);
    QVERIFY(cluster.stop());
    const QString database = cluster.dataOf(1) + u"/ringmaster.db"_s;
    for (int i = 0; i < keys; i += 4)
        QVERIFY(damageValue(database, i) > 0);
    QVERIFY(cluster.start());
    // A read of all replicas must not spread the damage (this was a bug).
    const RingctlResult first = cluster.ctl({u"get"_s, keyNumber(0), u"--quorum"_s, u"3"_s}, 1);
    QVERIFY(!first.output.contains("aaaz"));

    const RingctlResult scrubbed = cluster.ctl({u"scrub"_s, u"--json"_s});
    QVERIFY2(scrubbed.exitCode == 0, (scrubbed.output + scrubbed.errors).constData());
    const QJsonObject json = QJsonDocument::fromJson(scrubbed.output).object();
    QVERIFY(json.value("over"_L1).toBool());
    QCOMPARE(json.value("damaged_now"_L1).toInt(), 0);
    const QJsonObject integrity = cluster.json(1, u"/api/v1/stats"_s).value("integrity"_L1).toObject();
    QCOMPARE(integrity.value("damaged_records"_L1).toInt(), keys / 4);
    QCOMPARE(integrity.value("repaired_records"_L1).toInt(), keys / 4);
    for (int i = 0; i < keys; ++i) {
        for (int node = 0; node < 3; ++node) {
            const RingctlResult got = cluster.ctl({u"get"_s, keyNumber(i), u"--quorum"_s, u"3"_s}, node);
            QCOMPARE(got.exitCode, 0);
            QVERIFY2(got.output.contains(valueNumber(i).toUtf8()), got.output.constData());
        }
    }
    const RingctlResult again = cluster.ctl({u"scrub"_s});
    QCOMPARE(again.exitCode, 0);
    QVERIFY2(again.output.contains("All checksums are correct."), again.output.constData());
}

QTEST_GUILESS_MAIN(RingctlScrubTest)
#include "ringctl_scrub_test.moc"
