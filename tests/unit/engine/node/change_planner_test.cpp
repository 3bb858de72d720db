// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/change_planner.h"
#include "tests/support/memory_store.h"
#include "tests/support/virtual_time.h"

#include <QTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

// Work that is done when the test says so.
class SlowWorker final : public Worker {
public:
    void run(std::function<void()> work, std::function<void()> done) override
    {
        m_waiting.push_back({std::move(work), std::move(done)});
    }
    void finishAll()
    {
        for (auto& [work, done] : std::exchange(m_waiting, {})) {
            work();
            done();
        }
    }

private:
    std::vector<std::pair<std::function<void()>, std::function<void()>>> m_waiting;
};

class NoLinks final : public Transport {
public:
    SendResult send(NodeId, const QByteArray&) override { return SendResult::NoLink; }
    void setPeers(const QList<QString>&) override {}
};

// A single node of which there is none yet joins.
PlanTask someTask()
{
    ChangeWish join;
    join.name = QStringLiteral("n1");
    PlanTask task;
    task.wishes = {join};
    task.rules = {1, 1, 1};
    return task;
}

} // namespace

class ChangePlannerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_planner.emplace(ChangePlanner::Ports{m_clock, m_timers, m_links, m_store, m_ids, m_worker},
                          NodeId{1});
        m_answers.clear();
    }
    void cleanup()
    {
        m_planner.reset();
        m_worker = {};
    }

    void answersWhenTheWorkIsDone()
    {
        ask();
        QVERIFY(m_answers.empty());
        m_worker.finishAll();
        QCOMPARE(m_answers.size(), size_t{1});
        QVERIFY(m_answers.front());
        QCOMPARE(m_answers.front()->plan.after.tokens().size(), size_t{64});
        runFor(1min);
        QCOMPARE(m_answers.size(), size_t{1});
    }

    void whatTakesTooLongIsGivenUp()
    {
        ask();
        runFor(ChangePlanner::planningTime);
        QCOMPARE(m_answers.size(), size_t{1});
        QCOMPARE(m_answers.front().error().code, ErrorCode::DeadlinePassed);
        m_worker.finishAll(); // too late
        QCOMPARE(m_answers.size(), size_t{1});
    }

    void makesOnlySoManyAtOnce()
    {
        for (size_t i = 0; i < ChangePlanner::mostAtOnce; ++i)
            ask();
        QVERIFY(m_answers.empty());
        ask();
        QCOMPARE(m_answers.size(), size_t{1});
        QCOMPARE(m_answers.front().error().code, ErrorCode::Unavailable);
        m_worker.finishAll();
        QCOMPARE(m_answers.size(), ChangePlanner::mostAtOnce + 1);
        ask();
        m_worker.finishAll();
        QVERIFY(m_answers.back());
    }

private:
    void ask()
    {
        m_planner->plan(someTask(),
                        [this](Result<CountedPlan> plan) { m_answers.push_back(std::move(plan)); });
    }
    void runFor(Duration duration)
    {
        m_queue.runFor(duration);
        m_timers.runDue(m_clock.now());
    }

    EventQueue m_queue;
    VirtualClock m_clock{m_queue};
    Timers m_timers;
    NoLinks m_links;
    MemoryStore m_store{MemoryStore::Commit::AtOnce};
    SeededRandom m_random{1};
    wire::RequestIds m_ids{m_random};
    SlowWorker m_worker;
    std::optional<ChangePlanner> m_planner;
    std::vector<Result<CountedPlan>> m_answers;
};

QTEST_GUILESS_MAIN(ChangePlannerTest)
#include "change_planner_test.moc"
