// SPDX-License-Identifier: GPL-3.0-or-later
// Requests to other members while the disk with the certificates hangs.
#include "nodecore/base/env/worker.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/server/health/member_requests.h"

#include <QTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

class HungWorker final : public Worker {
public:
    void run(std::function<void()>, std::function<void()>) override { ++calls; }
    int calls = 0;
};

} // namespace

class MemberRequestsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void eachRequestEndsAndNoWorkPilesUp()
    {
        HungWorker worker;
        MemberRequests requests(TlsFiles(), worker);
        const Member member;
        int failures = 0;
        for (int round = 1; round <= 3; ++round) {
            requests.get(member, "/", 1ms, [&failures](const auto& answer) { failures += answer ? 0 : 1; });
            QTRY_COMPARE(failures, round);
        }
        QCOMPARE(worker.calls, 1);
    }
};

QTEST_GUILESS_MAIN(MemberRequestsTest)
#include "member_requests_test.moc"
