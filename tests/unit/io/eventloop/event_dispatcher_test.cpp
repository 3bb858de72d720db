// SPDX-License-Identifier: GPL-3.0-or-later
// Qt's timers, notifiers and posted events behave on EventDispatcher as Qt documents them.
#include "nodecore/io/eventloop/event_dispatcher.h"
#include "tests/support/patience.h"

#include <QElapsedTimer>
#include <QPointer>
#include <QProcess>
#include <QRegularExpression>
#include <QSemaphore>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>
#include <QThread>
#include <QTimer>

#include <array>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

// Unlike QTest::qWaitFor(), this sleeps in the dispatcher, so a lost wake-up makes it fail.
bool runUntil(const std::function<bool()>& holds)
{
    QTimer limit;
    limit.setSingleShot(true);
    limit.start(60s);
    while (!holds() && limit.isActive())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    return limit.isActive();
}

void runTurns(int count)
{
    for (int i = 0; i < count; ++i)
        QCoreApplication::processEvents();
}

void post(QObject* receiver, std::function<void()> call)
{
    QMetaObject::invokeMethod(receiver, std::move(call), Qt::QueuedConnection);
}

// A socket with a byte to read and room to write.
class ReadySocket {
public:
    ReadySocket()
    {
        if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, m_ends.data()) != 0 ||
            ::write(m_ends[1], "x", 1) != 1)
            qFatal("no pair of sockets");
    }
    ~ReadySocket()
    {
        for (const int end : m_ends)
            ::close(end);
    }
    int descriptor() const { return m_ends[0]; }

private:
    std::array<int, 2> m_ends{};
};

struct CountingNotifier : QSocketNotifier {
    CountingNotifier(const ReadySocket& ready, Type kind)
        : QSocketNotifier(ready.descriptor(), kind)
    {
        connect(this, &QSocketNotifier::activated, this, [this] { ++calls; });
    }
    int calls = 0;
};

struct CountingWatcher final : Poller::Watcher {
    void readable() override { ++calls; }
    void writable() override {}
    int calls = 0;
};

} // namespace

class EventDispatcherTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QVERIFY(dynamic_cast<EventDispatcher*>(QAbstractEventDispatcher::instance())); }

    void timersFireInTheirOrderAndNeverEarly()
    {
        QElapsedTimer clock;
        clock.start();
        QList<int> onTime;
        for (const int ms : {0, 1, 7, 20}) {
            QTimer::singleShot(ms, Qt::PreciseTimer, this,
                               [&, ms] { onTime << (clock.elapsed() >= ms ? ms : -1); });
        }
        QVERIFY(runUntil([&] { return onTime.size() == 4; }));
        QCOMPARE(onTime, (QList<int>{0, 1, 7, 20}));
    }

    void theLoopSleepsUntilATimerIsDue()
    {
        bool hasFired = false;
        QTimer::singleShot(50ms, this, [&] { hasFired = true; });
        int turns = 0;
        QVERIFY(runUntil([&] { return ++turns > 0 && hasFired; }));
        QVERIFY2(turns < 10, QByteArray::number(turns));
    }

    void aZeroTimerFiresOnceInEachTurnUntilItIsStopped()
    {
        QTimer timer;
        int calls = 0;
        timer.callOnTimeout([&] { ++calls; });
        timer.start(0);
        runTurns(5);
        timer.stop();
        runTurns(5);
        QCOMPARE(calls, 5);
    }

    void aTimerMayRestartItselfAndDestroyAnotherThatIsDue()
    {
        QTimer first;
        auto second = std::make_unique<QTimer>();
        int calls = 0;
        first.callOnTimeout([&] {
            ++calls;
            second.reset();
            first.start(1h);
        });
        second->callOnTimeout([&] { ++calls; });
        first.start(0);
        second->start(0);
        runTurns(5);
        QCOMPARE(calls, 1);
        QVERIFY(first.remainingTime() > 3'000'000 && first.remainingTime() <= 3'600'000);
    }

    void aNestedLoopDoesNotFireTheRunningTimer()
    {
        QTimer timer;
        int calls = 0;
        timer.callOnTimeout([&] { runTurns(++calls == 1 ? 3 : 0); });
        timer.start(0);
        runTurns(2);
        QCOMPARE(calls, 2);
    }

    void aTimerMovesWithItsObject()
    {
        QThread other;
        auto* const timer = new QTimer;
        std::atomic<QThread*> firedOn = nullptr;
        timer->callOnTimeout(timer, [&] {
            firedOn = QThread::currentThread();
            other.quit();
        });
        connect(&other, &QThread::finished, timer, &QObject::deleteLater);
        timer->start(0);
        timer->moveToThread(&other);
        runTurns(2);
        other.start();
        QVERIFY(other.wait(patienceMs));
        QCOMPARE(firedOn.load(), &other);
    }

    void theNotifiersOfADescriptorAreIndependent()
    {
        const ReadySocket socket;
        CountingNotifier reading(socket, QSocketNotifier::Read);
        CountingNotifier writing(socket, QSocketNotifier::Write);
        runTurns(2);
        reading.setEnabled(false);
        runTurns(3);
        writing.setEnabled(false);
        reading.setEnabled(true);
        runTurns(1);
        QCOMPARE(reading.calls, 3);
        QCOMPARE(writing.calls, 5);
    }

    void aSecondNotifierDisplacesTheFirst()
    {
        const ReadySocket socket;
        CountingNotifier first(socket, QSocketNotifier::Read);
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(QStringLiteral("has two notifiers")));
        const CountingNotifier second(socket, QSocketNotifier::Read);
        first.setEnabled(false);
        runTurns(2);
        QCOMPARE(second.calls, 2);
    }

    void aStreamAndANotifierMayWatchOneDescriptor()
    {
        const ReadySocket socket;
        CountingNotifier notifier(socket, QSocketNotifier::Read);
        CountingWatcher stream;
        QVERIFY(Poller::ofThisThread()->watch(socket.descriptor(), {.reading = true}, stream));
        runTurns(2);
        notifier.setEnabled(false);
        runTurns(1);
        QVERIFY(Poller::ofThisThread()->watch(socket.descriptor(), {}, stream));
        QCOMPARE(notifier.calls, 2);
        QCOMPARE(stream.calls, 3);
    }

    void aNotifierMayDestroyAllNotifiers()
    {
        const std::array<ReadySocket, 2> sockets;
        std::vector<std::unique_ptr<QSocketNotifier>> notifiers;
        int calls = 0;
        for (const ReadySocket& socket : sockets) {
            for (const QSocketNotifier::Type type : {QSocketNotifier::Read, QSocketNotifier::Write}) {
                notifiers.push_back(std::make_unique<QSocketNotifier>(socket.descriptor(), type));
                connect(notifiers.back().get(), &QSocketNotifier::activated, this, [&] {
                    ++calls;
                    notifiers.clear();
                });
            }
        }
        runTurns(3);
        QCOMPARE(calls, 1);
    }

    void qtsSocketsAndProcessesWork()
    {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        QTcpSocket client;
        client.connectToHost(QHostAddress::LocalHost, server.serverPort());
        client.write("hello");
        QVERIFY(runUntil([&] { return server.hasPendingConnections(); }));
        const QTcpSocket* const accepted = server.nextPendingConnection();
        QVERIFY(runUntil([&] { return accepted->bytesAvailable() == 5; }));
        for (int i = 0; i < 3; ++i) { // each gets the descriptors of the last
            QProcess process;
            process.start(QStringLiteral("echo"), {QStringLiteral("hello")});
            QVERIFY(runUntil([&] { return process.state() == QProcess::NotRunning; }));
            QCOMPARE(process.readAll(), "hello\n");
        }
    }

    void noEventOfAnotherThreadIsSleptThrough()
    {
        QEventLoop loop;
        QSemaphore received;
        const std::jthread other([&] {
            bool isAwake = true;
            for (int i = 0; i < 20'000 && isAwake; ++i) {
                post(&loop, [&] { received.release(); });
                isAwake = received.tryAcquire(1, 30'000);
            }
            post(&loop, [&loop, isAwake] { loop.exit(isAwake ? 0 : 1); });
        });
        QTimer::singleShot(60s, &loop, [&] { loop.exit(2); });
        QCOMPARE(loop.exec(), 0);
    }

    void anEventPostedJustBeforeTheWaitIsNotSleptThrough()
    {
        bool isReceived = false;
        QObject receiver;
        connect(
            QAbstractEventDispatcher::instance(), &QAbstractEventDispatcher::aboutToBlock, &receiver,
            [&] { post(&receiver, [&] { isReceived = true; }); }, Qt::SingleShotConnection);
        QTimer::singleShot(30s, &receiver, [] { QFAIL("The loop has slept."); });
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        runTurns(1);
        QVERIFY(isReceived);
    }

    void aChainOfPostedEventsStarvesNoSocket()
    {
        const ReadySocket socket;
        const CountingNotifier notifier(socket, QSocketNotifier::Read);
        QObject receiver;
        std::function<void()> again = [&] { post(&receiver, again); };
        again();
        QVERIFY(runUntil([&] { return notifier.calls == 3; }));
    }

    void anotherThreadEndsALoop()
    {
        for (int i = 0; i < 500; ++i) {
            QEventLoop loop;
            std::jthread other;
            post(&loop, [&] { other = std::jthread([&] { loop.exit(1); }); });
            bool hasSlept = false;
            QTimer::singleShot(60s, &loop, [&] { hasSlept = true; });
            QCOMPARE(loop.exec(), 1);
            QVERIFY(!hasSlept);
        }
    }

    void aLoopDeletesLater()
    {
        QEventLoop loop;
        const QPointer<QObject> object = new QObject(&loop);
        connect(object, &QObject::destroyed, &loop, &QEventLoop::quit);
        QTimer::singleShot(1ms, object.data(), &QObject::deleteLater);
        QTimer::singleShot(60s, &loop, &QEventLoop::quit);
        loop.exec();
        QVERIFY(!object);
    }
};

int main(int argc, char** argv)
{
    EventDispatcher::installOnMainThread();
    const QCoreApplication application(argc, argv);
    EventDispatcherTest test;
    return QTest::qExec(&test, argc, argv);
}

#include "event_dispatcher_test.moc"
