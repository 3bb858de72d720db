// SPDX-License-Identifier: GPL-3.0-or-later
// The judge of logins objects to what it must, and the runs of stock clients give it enough to judge.
#include "tests/sim/simulation.h"
#include "tests/sim/stock/login_judge.h"
#include "tests/sim/stock/stock_scenario.h"

#include <QtTest>

#include <chrono>
#include <vector>

using namespace ringmaster;
using namespace ringmaster::sim;
using namespace std::chrono_literals;

namespace {

using enum LoginCommand::Verb;
using End = LoginCommand::End;

// Sends one command a second, from second 0 on. Each is over after half a second.
LoginVerdict verdictOn(std::vector<LoginCommand> commands, const LoginState& state, Duration clockSpread = 0s)
{
    MonoTime time;
    for (LoginCommand& command : commands) {
        command.sent = time;
        command.ended = time + 500ms;
        time = time + 1s;
    }
    return judgeLogin(commands, state, clockSpread);
}

LoginCommand done(LoginCommand::Verb verb, const QByteArray& value = {}, Ttl ttl = noTtl)
{
    return {.verb = verb, .value = value, .ttl = ttl, .end = End::Acknowledged};
}

LoginCommand doubtful(LoginCommand::Verb verb, const QByteArray& value = {}, Ttl ttl = noTtl)
{
    return {.verb = verb, .value = value, .ttl = ttl, .end = End::Doubtful};
}

LoginState expiring(const QByteArray& value, Ttl ttl)
{
    return {value, WallTime{ttl.count()}};
}

StockTally tallyOf(quint64 firstSeed, quint64 seeds)
{
    StockTally tally;
    for (quint64 seed = firstSeed; seed < firstSeed + seeds; ++seed) {
        Trace silent;
        tally.add(simulate(drawScenario(seed), silent).stock);
    }
    return tally;
}

} // namespace

class StockClientsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aDoubtfulWriteMayWinOnlyIfItWasSentLast();
    void theLastRenewalOfTheValueSetsItsExpiry();
    void clocksExcuseOnlyWhatTheLaterWriteCouldNotKnow();
    void aRenewalMayMissOnlyWhatItCouldNotKnow();
    void mostLoginsAreExact();
    void conditionsAreWonAndLost();
};

void StockClientsTest::aDoubtfulWriteMayWinOnlyIfItWasSentLast()
{
    const std::vector commands{doubtful(Set, "a"), done(Set, "b"), doubtful(Set, "c")};
    QCOMPARE(verdictOn(commands, {"a"}), LoginVerdict::WrongValue);
    QCOMPARE(verdictOn(commands, {"b"}), LoginVerdict::Exact);
    QCOMPARE(verdictOn(commands, {"c"}), LoginVerdict::Doubtful);
    QCOMPARE(verdictOn(commands, {}), LoginVerdict::WrongValue);
    QCOMPARE(verdictOn({done(Set, "a"), done(Del), done(Renew, "a")}, {"a"}), LoginVerdict::WrongValue);
    QCOMPARE(verdictOn({doubtful(Del), done(Set, "a")}, {}), LoginVerdict::WrongValue);
    QCOMPARE(verdictOn({{.value = "a", .end = End::NotExecuted}}, {"a"}), LoginVerdict::WrongValue);
}

void StockClientsTest::theLastRenewalOfTheValueSetsItsExpiry()
{
    const std::vector commands{done(Set, "a", 1h), doubtful(Renew, "a", 2h), done(Renew, "a", 3h),
                               doubtful(Renew, "a")};
    QCOMPARE(verdictOn(commands, expiring("a", 1h)), LoginVerdict::WrongExpiry);
    QCOMPARE(verdictOn(commands, expiring("a", 2h)), LoginVerdict::WrongExpiry);
    QCOMPARE(verdictOn(commands, expiring("a", 3h)), LoginVerdict::Exact);
    QCOMPARE(verdictOn(commands, {"a"}), LoginVerdict::Doubtful);
}

void StockClientsTest::clocksExcuseOnlyWhatTheLaterWriteCouldNotKnow()
{
    QCOMPARE(verdictOn({doubtful(Set, "a"), done(Set, "b")}, {"a"}, 600ms), LoginVerdict::Excused);
    QCOMPARE(verdictOn({doubtful(Set, "a"), done(Set, "b")}, {"a"}, 400ms), LoginVerdict::WrongValue);
    QCOMPARE(verdictOn({done(Set, "a"), done(Set, "b")}, {"a"}, 8s), LoginVerdict::WrongValue);
}

void StockClientsTest::aRenewalMayMissOnlyWhatItCouldNotKnow()
{
    std::vector commands{done(Set, "a"), done(Renew, {}, 1h)};
    QCOMPARE(verdictOn(commands, {"a"}), LoginVerdict::WrongExpiry);
    commands.front().neededFallback = true;
    QCOMPARE(verdictOn(commands, {"a"}), LoginVerdict::Excused);
}

void StockClientsTest::mostLoginsAreExact()
{
    const StockTally tally = tallyOf(firstLoginSeed, 15);
    QVERIFY(tally.givenUp > 10);
    QVERIFY(tally.exact > 500);
    QVERIFY(tally.exact > 9 * (tally.doubtful + tally.excused));
}

void StockClientsTest::conditionsAreWonAndLost()
{
    const StockTally tally = tallyOf(firstConditionSeed, 10);
    QVERIFY(tally.won > 300);
    QVERIFY(tally.lost > 300);
}

QTEST_GUILESS_MAIN(StockClientsTest)
#include "stock_clients_test.moc"
