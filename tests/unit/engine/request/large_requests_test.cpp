// SPDX-License-Identifier: GPL-3.0-or-later
// When LargeRequests admits requests. In virtual time; a key's name is its size in bytes.
#include "nodecore/engine/request/large_requests.h"
#include "tests/support/virtual_time.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

class LargeRequestsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void largeRequestsWaitInOrder();
    void smallRequestsOvertakeLargeOnes();
    void refusesRequestAtItsDeadline();
    void boundsRequestsOfUnknownSize();
    void turnEndsWhenItsTimeIsSpent();
};

namespace {

class Admission {
public:
    Admission()
        : m_requests(m_clock, m_timers, [](const Key& key) { return key.bytes().toLongLong(); },
                     {.smallBelow = 10, .maxInFlight = 100, .maxTurnTime = 5ms, .maxUnforeseen = 200})
    {}

    void ask(const QByteArray& size, Duration patience = 1s, Duration work = 0ms)
    {
        m_requests.admit(*Key::fromBytes(size), 0, m_clock.now() + patience,
                         [this, size, work](std::optional<LargeRequests::Permit> permit) {
                             m_queue.advanceTo(m_queue.now() + work);
                             (permit ? begun : refused).append(size);
                             if (permit)
                                 permits.push_back(std::move(*permit));
                         });
    }
    void wait(Duration time)
    {
        m_queue.runFor(time);
        m_timers.runDue(m_clock.now());
    }
    void endFirst() { permits.erase(permits.begin()); }
    LargeRequests& requests() { return m_requests; }

private:
    EventQueue m_queue;
    VirtualClock m_clock{m_queue};
    Timers m_timers;
    LargeRequests m_requests;

public:
    QByteArrayList begun;
    QByteArrayList refused;
    std::vector<LargeRequests::Permit> permits;
};

} // namespace

void LargeRequestsTest::largeRequestsWaitInOrder()
{
    Admission admission;
    admission.ask("500"); // a single request may exceed maxInFlight
    admission.ask("90");
    admission.ask("20");
    admission.ask("10");
    admission.wait(10ms);
    QCOMPARE(admission.begun, (QByteArrayList{"500"}));
    admission.endFirst();
    admission.wait(10ms);
    QCOMPARE(admission.begun, (QByteArrayList{"500", "90"})); // "10" would fit, but must not overtake "20"
    admission.endFirst();
    admission.wait(10ms);
    QCOMPARE(admission.begun, (QByteArrayList{"500", "90", "20", "10"}));
    admission.permits.clear();
    QCOMPARE(admission.requests().held(), qsizetype{0});
}

void LargeRequestsTest::smallRequestsOvertakeLargeOnes()
{
    Admission admission;
    admission.ask("100");
    admission.ask("100");
    admission.ask("9");
    QCOMPARE(admission.begun, (QByteArrayList{"100", "9"}));
    QCOMPARE(admission.requests().waiting(), size_t{1});
}

void LargeRequestsTest::refusesRequestAtItsDeadline()
{
    Admission admission;
    admission.ask("100");
    admission.ask("100", 1s);
    admission.ask("100", 20ms);
    admission.wait(21ms);
    QCOMPARE(admission.refused.size(), 1);
    QCOMPARE(admission.requests().waiting(), size_t{1});
    admission.wait(1s);
    QCOMPARE(admission.refused.size(), 2);
    QCOMPARE(admission.begun.size(), 1);
}

// The size is unknown in advance if this node is not a replica of the key.
void LargeRequestsTest::boundsRequestsOfUnknownSize()
{
    Admission admission;
    for (int i = 0; i < 3; ++i)
        admission.ask("0");
    QVERIFY(admission.requests().grow(admission.permits[0], 150));
    QVERIFY(!admission.requests().grow(admission.permits[1], 150));
    QVERIFY(admission.requests().grow(admission.permits[1], 9));
    QVERIFY(admission.requests().grow(admission.permits[2], 50));
    QVERIFY(admission.requests().grow(admission.permits[2], 50)); // the next replica's answer
    QCOMPARE(admission.requests().held(), qsizetype{200});
    admission.ask("50");
    QCOMPARE(admission.requests().waiting(), size_t{1});
    admission.endFirst();
    admission.wait(10ms);
    QCOMPARE(admission.requests().waiting(), size_t{0});
}

void LargeRequestsTest::turnEndsWhenItsTimeIsSpent()
{
    Admission admission;
    for (int i = 0; i < 4; ++i)
        admission.ask("20", 1s, 3ms);
    QCOMPARE(admission.begun.size(), 2);
    admission.ask("1"); // its size has not been determined yet
    QCOMPARE(admission.begun.size(), 2);
    admission.wait(2ms);
    QCOMPARE(admission.begun.size(), 4);
    admission.wait(2ms);
    QCOMPARE(admission.begun.size(), 5);
}

QTEST_GUILESS_MAIN(LargeRequestsTest)
#include "large_requests_test.moc"
