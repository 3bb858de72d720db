// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/poller.h"
#include "tests/support/patience.h"

#include <QTest>

#include <array>
#include <csignal>
#include <sys/socket.h>
#include <unistd.h>

using namespace ringmaster;

namespace {

// A socket with a byte to read and room to write.
class ReadySocket final : public Poller::Watcher {
public:
    ReadySocket()
    {
        if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, m_ends) != 0 ||
            ::write(m_ends[1], "x", 1) != 1)
            qFatal("no pair of sockets");
    }
    ~ReadySocket()
    {
        watch({});
        ::close(m_ends[0]);
        ::close(m_ends[1]);
    }

    void watch(Poller::Interest interest) { QVERIFY(m_poller->watch(m_ends[0], interest, *this)); }
    void takeByte() { QCOMPARE(::read(m_ends[0], std::array<char, 1>().data(), 1), 1); }
    void hangUp() { ::shutdown(m_ends[1], SHUT_RDWR); }

    int reads = 0;
    int writes = 0;
    std::function<void()> onReadable;

private:
    void readable() override
    {
        ++reads;
        if (const std::function<void()> call = onReadable) // a copy: it may destroy this object
            call();
    }
    void writable() override { ++writes; }

    std::shared_ptr<Poller> m_poller = Poller::ofThisThread();
    int m_ends[2];
};

} // namespace

class PollerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aConditionIsReportedAsLongAsItHolds()
    {
        ReadySocket socket;
        socket.watch({.reading = true});
        QVERIFY(QTest::qWaitFor([&] { return socket.reads >= 3; }, patienceMs));
        QCOMPARE(socket.writes, 0);
    }

    void aHangUpIsNotReportedWithoutInterest()
    {
        ReadySocket unwatched;
        unwatched.watch({.reading = true});
        unwatched.watch({});
        unwatched.hangUp();
        ReadySocket turns;
        turns.watch({.writing = true});
        QVERIFY(QTest::qWaitFor([&] { return turns.writes >= 3; }, patienceMs));
        QCOMPARE(unwatched.reads + unwatched.writes, 0);
    }

    void aConditionIsNotReportedToTheNextWatchOfItsDescriptor()
    {
        ReadySocket socket;
        socket.watch({.reading = true});
        const std::shared_ptr<Poller> poller = Poller::ofThisThread();
        poller->collect(std::chrono::milliseconds(0));
        socket.watch({});
        socket.watch({.reading = true});
        QVERIFY(poller->report());
        QCOMPARE(socket.reads, 0);
    }

    void aWaitThatASignalEndsStillCollects()
    {
        static ReadySocket* interrupted = nullptr;
        ReadySocket socket;
        interrupted = &socket;
        socket.takeByte();
        socket.watch({.reading = true});
        std::signal(SIGALRM, [](int) { interrupted->hangUp(); });
        ::ualarm(20'000, 0);
        Poller::ofThisThread()->collect(std::nullopt);
        Poller::ofThisThread()->report();
        QCOMPARE(socket.reads, 1);
    }

    void aCallbackMayDestroyAllWatchers()
    {
        std::vector<std::unique_ptr<ReadySocket>> sockets;
        int calls = 0;
        for (int i = 0; i < 3; ++i) {
            ReadySocket& socket = *sockets.emplace_back(std::make_unique<ReadySocket>());
            socket.onReadable = [&] {
                ++calls;
                sockets.clear();
            };
            socket.watch({.reading = true, .writing = true});
        }
        const std::weak_ptr<Poller> poller = Poller::ofThisThread();
        QVERIFY(QTest::qWaitFor([&] { return poller.expired(); }, patienceMs));
        QCOMPARE(calls, 1);
    }
};

QTEST_GUILESS_MAIN(PollerTest)
#include "poller_test.moc"
