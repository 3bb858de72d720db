// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/bench/generator.h"
#include "tests/support/patience.h"
#include "tests/unit/client/fake_node.h"

#include <QSignalSpy>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

bool runsToItsEnd(LoadGenerator& generator)
{
    QSignalSpy finished(&generator, &LoadGenerator::finished);
    generator.start();
    return finished.wait(patienceMs);
}

} // namespace

class WorkloadTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aMixHasItsShareOfReadsAndItsSkew()
    {
        constexpr int requests = 100'000;
        for (const auto& [name, share] :
             {std::pair{u"A"_s, 0.5}, {u"b"_s, 0.95}, {u"C"_s, 1.0}, {u"F"_s, 0.5}}) {
            Workload workload(withYcsbMix({.nodes = {}, .keys = 1000}, name).value());
            std::vector<double> shares(1000);
            double reads = 0;
            for (int i = 0; i < requests; ++i) {
                const Workload::Request request = workload.next(0).value();
                workload.endWrite(request.key);
                shares.at(static_cast<size_t>(request.key)) += 1.0 / requests;
                reads += request.isWrite ? 0 : 1.0 / requests;
            }
            QVERIFY(std::abs(reads - share) < 0.01);
            QVERIFY(std::abs(shares[0] - 0.129) < 0.005); // 1 / the sum of i^-0.99 up to 1 000
            QVERIFY(std::abs(shares[9] - 0.0132) < 0.002);
        }
        QVERIFY(!withYcsbMix({}, u"E"_s));
    }

    void writesToAKeyNeverOverlap()
    {
        Workload workload({.nodes = {}, .readRatio = 0, .keys = 3, .order = KeyDistribution::Zipf});
        QList<int> written;
        for (int connection = 0; connection < 64; ++connection) {
            if (const Workload::Request request = workload.next(connection).value(); request.isWrite)
                written.append(request.key);
        }
        std::ranges::sort(written);
        QCOMPARE(written, (QList{0, 1, 2}));
    }

    void mixFReadsAndReplacesWhatTheFillHasWritten()
    {
        const FakeNode node([](const FakeRequest&) { return FakeAnswer::json(200, fake::value("x")); });
        const LoadSpec spec =
            withYcsbMix({.nodes = {node.url()}, .seconds = 60, .connections = 1, .keys = 7}, u"F"_s).value();
        LoadGenerator fill(fillOf(spec));
        QVERIFY(runsToItsEnd(fill));
        QCOMPARE(node.requests().size(), 7);
        LoadGenerator load(spec);
        load.takeKeysOf(fill);
        QCOMPARE(load.writtenKeys().size(), 7U);
        load.start();
        QTRY_VERIFY(load.result().writes.count() > 20);
        const QList<FakeRequest>& sent = node.requests();
        for (qsizetype at = 7; at < sent.size(); ++at) {
            if (sent[at].method != "PUT")
                continue;
            QCOMPARE(sent[at - 1].method + sent[at - 1].path, "GET" + sent[at].path);
            QCOMPARE(sent[at].headers.value("x-ring-context"), "ctx-1");
        }
    }

    void aFillEndsAfterAnError()
    {
        const FakeNode node([](const FakeRequest&) { return FakeAnswer::hangUp(); });
        LoadGenerator fill(fillOf({.nodes = {node.url()}, .connections = 2}));
        QVERIFY(runsToItsEnd(fill));
        QVERIFY(fill.result().errorCount() > 0);
    }
};

QTEST_GUILESS_MAIN(WorkloadTest)
#include "workload_test.moc"
