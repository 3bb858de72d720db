// SPDX-License-Identifier: GPL-3.0-or-later
// How ReplicaService answers reads of large keys. In virtual time.
#include "nodecore/engine/request/replica_service.h"
#include "tests/support/memory_store.h"
#include "tests/support/virtual_time.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr NodeId selfId{1};
constexpr NodeId coordinator{2};

class Peers final : public PeerDirectory {
public:
    NodeId self() const override { return selfId; }
    const RingView& rings() const override { return m_view; }
    bool isReachable(NodeId) const override { return true; }
    QString nameOf(NodeId) const override { return {}; }
    ActorId actorOf(NodeId node) const override { return ActorId{node.value}; }

private:
    RingView m_view;
};

class Link final : public Transport {
public:
    SendResult send(NodeId, const QByteArray& message) override
    {
        sent.push_back(std::get<wire::ReadReply>(*wire::decode(message)));
        return SendResult::Queued;
    }
    qint64 queuedBytes(NodeId) const override { return queued; }
    void setPeers(const QList<QString>&) override {}

    qint64 queued = 0;
    std::vector<wire::ReadReply> sent;
};

class Service {
public:
    void ask(const QByteArray& key, quint64 id, quint32 budgetMs)
    {
        m_service.handle(
            coordinator,
            wire::ReadRequest{wire::RequestId::received(5, id), {budgetMs, 1}, *Key::fromBytes(key), false});
    }
    void wait(Duration time)
    {
        const MonoTime end = m_queue.now() + time;
        while (m_timers.nextDue() && *m_timers.nextDue() <= end) {
            m_queue.advanceTo(*m_timers.nextDue());
            m_timers.runDue(m_clock.now());
        }
        m_queue.advanceTo(end);
    }

    Link link;

private:
    EventQueue m_queue;
    VirtualClock m_clock{m_queue};
    Timers m_timers;
    Peers m_peers;
    MemoryStore m_store{MemoryStore::Commit::AtOnce};
    HintStore m_hints{m_store};
    Replica m_replica{m_store, m_hints, m_clock, Partitioner::Md5};
    LargeRequests m_pace{
        m_clock, m_timers, [](const Key& key) { return key.bytes() == "large" ? 1 << 20 : 1; }, {}};
    ReplicaService m_service{{m_clock, m_timers, m_pace, m_replica, m_hints, m_store, link, m_peers}};
};

} // namespace

class ReplicaServiceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void largeAnswersWaitForRoomOnTheLink()
    {
        Service service;
        service.link.queued = ReplicaService::maxQueuedBytes + 1;
        service.ask("large", 1, 1000);
        service.ask("small", 2, 1000);
        service.ask("large", 3, 50);
        service.wait(100ms);
        QCOMPARE(service.link.sent.size(), size_t{2});
        QCOMPARE(service.link.sent[0].to.id.number(), quint64{2});
        QVERIFY(!service.link.sent[0].error);
        QCOMPARE(service.link.sent[1].to.id.number(), quint64{3});
        QCOMPARE(service.link.sent[1].error->code, ErrorCode::DeadlinePassed);

        service.link.queued = 0;
        service.wait(100ms);
        QCOMPARE(service.link.sent.size(), size_t{3});
        QCOMPARE(service.link.sent[2].to.id.number(), quint64{1});
        QVERIFY(!service.link.sent[2].error);
    }
};

QTEST_GUILESS_MAIN(ReplicaServiceTest)
#include "replica_service_test.moc"
