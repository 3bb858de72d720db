// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/login_watch.h"

#include <QTest>

using namespace ringmaster;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

class SteppedClock final : public Clock {
public:
    MonoTime now() const override { return MonoTime() + passed; }
    WallTime wallNow() const override { return {passed / 1ms}; }
    Duration passed{0};
};

} // namespace

class LoginWatchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aTokenIsReportedNearItsEndWhileItIsUsedAndValid()
    {
        constexpr AccessTokenId id{7};
        UserDirectory users;
        QVERIFY(users.setUser(u"ann"_s, {.role = UserRole::Writer}));
        QVERIFY(users.addToken(id, {.userName = u"ann"_s,
                                    .user = users.user(u"ann"_s)->id,
                                    .hash = "hash",
                                    .expires = {std::chrono::days(30) / 1ms}}));
        SteppedClock clock;
        LoginWatch watch(clock);
        const auto reportedOn = [&](int day, bool isUsed) {
            clock.passed = std::chrono::days(day) + 1h;
            if (isUsed)
                *watch.lastUseOf(id) = clock.wallNow();
            return watch.expiringTokens(users).size();
        };
        QCOMPARE(reportedOn(22, true), 0);
        QCOMPARE(reportedOn(23, false), 1);
        QCOMPARE(reportedOn(26, false), 0);
        QCOMPARE(reportedOn(27, true), 1);
        users.revokeToken(id);
        QCOMPARE(reportedOn(27, false), 0);
    }

    void aRunOfRefusalsEndsWithAPauseAndAllAreBounded()
    {
        SteppedClock clock;
        LoginWatch watch(clock);
        for (; clock.passed < 200s; clock.passed += 50s)
            watch.noteMissingRights({});
        QCOMPARE(watch.refusals().size(), 1);
        QCOMPARE(watch.refusals().first().count, 4);
        QCOMPARE(watch.refusals().first().lastingMs, 150'000);
        clock.passed += 11s;
        QCOMPARE(watch.refusals().size(), 0);
        for (int user = 0; user < 1000; ++user)
            watch.noteRefusal({.user = QString::number(user), .reason = {}});
        QCOMPARE(watch.refusals().size(), 100);
    }
};

QTEST_APPLESS_MAIN(LoginWatchTest)
#include "login_watch_test.moc"
