// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/retries.h"

#include <QTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

// Fails each time.
struct FailingRequest {
    void attempt()
    {
        ++attempts;
        retries.after(refusalOf({code, {}}), backoff,
                      {.repeat = [this] { attempt(); }, .giveUp = [this] { ++ends; }});
    }

    Retries& retries;
    ErrorCode code = ErrorCode::QuorumNotMet;
    Backoff backoff = {};
    int attempts = 0;
    int ends = 0;
};

} // namespace

class RetriesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRefusalIsFinal()
    {
        Retries retries;
        FailingRequest request{.retries = retries, .code = ErrorCode::TooLarge};
        request.attempt();
        QCOMPARE(request.ends, 1);
    }

    void onlyTheFirstRequestOfALongOutageWaits()
    {
        Retries retries(1s);
        FailingRequest first{.retries = retries};
        FailingRequest second{.retries = retries};
        std::function<void()> attempt = [&] {
            ++first.attempts;
            retries.after(refusalOf({first.code, {}}), first.backoff,
                          {.repeat = attempt, .giveUp = [&] { second.attempt(); }});
        };
        attempt();
        QTRY_COMPARE(second.ends, 1);
        QVERIFY(first.attempts > 1);
        QCOMPARE(second.attempts, 1);
    }

    void aCancelEndsEachRequestOnce()
    {
        Retries retries;
        FailingRequest waiting{.retries = retries};
        FailingRequest later{.retries = retries};
        waiting.attempt();
        QCOMPARE(waiting.ends, 0);
        retries.cancel();
        later.attempt();
        QCOMPARE(std::pair(waiting.ends, later.ends), std::pair(1, 1));
    }
};

QTEST_GUILESS_MAIN(RetriesTest)
#include "retries_test.moc"
