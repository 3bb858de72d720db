// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/cluster_view.h"

#include "nodecore/client/event_stream.h"
#include "nodecore/client/members_query.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/event_type.h"
#include "nodecore/protocol/words/field.h"

#include <QElapsedTimer>
#include <QSet>
#include <QTimer>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds tick{100};
constexpr std::chrono::milliseconds pollAlone{1000};
constexpr std::chrono::milliseconds pollBesideEvents{5000};
// A node sends its statistics every second. If a stream has no event for longer than this, the node is
// polled.
constexpr std::chrono::milliseconds eventsFlow{1150};

} // namespace

class ClusterView::Impl {
public:
    Impl(ClusterView* self, QList<QUrl> seedUrls);

    void start();
    void stop(const QString& reason);
    void poll();
    QList<QUrl> nodeUrls() const;

    ClusterView* q;
    QList<QUrl> seeds;
    ClusterSnapshot snapshot;

private:
    SnapshotBuilder::Time now() const { return SnapshotBuilder::Time(clock.elapsed()); }
    QList<QUrl> candidates() const;
    void turn();
    void takeMembers(const QUrl& node, const ClusterSnapshot& members);
    void takeEvent(const QJsonObject& event);
    void takeStats(const QJsonObject& object);
    void exhausted(const QString& problem);
    void askUnresponsiveAgain();
    void fetchRing();
    void fetchStats();
    void fetch(const char* path, const std::function<void(const QJsonObject&)>& take);
    void publish();
    void endQuery();

    QElapsedTimer clock;
    QTimer timer;
    NodePool pool;
    EventStream stream;
    SnapshotBuilder picture;
    QUrl current; // the node that is followed; empty: none
    MembersQuery* query = nullptr;
    SnapshotBuilder::Time lastPoll{0};
    QSet<QUrl> askedAgain; // unreachable nodes with a running request
};

ClusterView::Impl::Impl(ClusterView* self, QList<QUrl> seedUrls)
    : q(self)
    , seeds(std::move(seedUrls))
{
    clock.start();
    timer.setInterval(tick);
    QObject::connect(&timer, &QTimer::timeout, q, [this] { turn(); });
    QObject::connect(&stream, &EventStream::eventReceived, q,
                     [this](const QJsonObject& event) { takeEvent(event); });
    QObject::connect(&stream, &EventStream::lost, q, [this] { poll(); });
}

void ClusterView::Impl::start()
{
    timer.start();
    poll();
}

void ClusterView::Impl::stop(const QString& reason)
{
    timer.stop();
    stream.close();
    if (query != nullptr) {
        query->disconnect(q);
        endQuery();
    }
    exhausted(reason);
}

void ClusterView::Impl::turn()
{
    const auto interval = stream.isFlowing(eventsFlow) ? pollBesideEvents : pollAlone;
    if (now() - lastPoll >= interval)
        poll();
    if (snapshot.connected)
        askUnresponsiveAgain();
}

// A node that did not answer may return soon. Until it answers this program, it is shown as unreachable,
// whatever the members report.
void ClusterView::Impl::askUnresponsiveAgain()
{
    for (const QUrl& node : picture.unresponsiveNodes(now())) {
        if (askedAgain.contains(node))
            continue;
        askedAgain.insert(node);
        pool.send(node, {"GET", route::members.data(), {}, {}}, MembersQuery::giveUp,
                  [this, node](const NodeResult& result) {
                      askedAgain.remove(node);
                      if (!result || result->status != 200)
                          return;
                      picture.noteAnswered(node);
                      publish();
                  });
    }
}

QList<QUrl> ClusterView::Impl::candidates() const
{
    QList<QUrl> all;
    if (current.isValid())
        all.append(current);
    for (const QUrl& url : picture.nodeUrls(now()) + seeds) {
        if (!all.contains(url))
            all.append(url);
    }
    return all;
}

QList<QUrl> ClusterView::Impl::nodeUrls() const
{
    const QList<QUrl> members = picture.nodeUrls(now());
    return members.isEmpty() ? seeds : members;
}

void ClusterView::Impl::poll()
{
    if (query != nullptr)
        return;
    lastPoll = now();
    query = new MembersQuery(pool, candidates(), q);
    QObject::connect(query, &MembersQuery::answered, q,
                     [this](const QUrl& node, const ClusterSnapshot& members) {
                         endQuery();
                         takeMembers(node, members);
                         fetchStats();
                     });
    QObject::connect(query, &MembersQuery::exhausted, q, [this](const QString& problem) {
        endQuery();
        exhausted(problem);
    });
    QObject::connect(query, &MembersQuery::nodeUnresponsive, q, [this](const QUrl& node) {
        picture.noteUnresponsive(node, now());
        if (snapshot.connected)
            publish();
    });
    query->start();
}

void ClusterView::Impl::endQuery()
{
    query->deleteLater();
    query = nullptr;
}

void ClusterView::Impl::takeMembers(const QUrl& node, const ClusterSnapshot& members)
{
    current = node;
    picture.setMembers(node, members);
    stream.follow(node);
    if (picture.ringIsStale())
        fetchRing();
    publish();
}

void ClusterView::Impl::takeEvent(const QJsonObject& event)
{
    const auto type = valueOf<EventType>(event.value(field::type).toString());
    if (type == EventType::Members) {
        if (const auto members = membersFrom(event))
            takeMembers(current, *members);
    } else if (type == EventType::Stats) {
        takeStats(event);
        publish();
    } else if (type == EventType::Ring) {
        fetchRing();
    }
    Q_EMIT q->eventReceived(event);
}

void ClusterView::Impl::takeStats(const QJsonObject& object)
{
    if (const auto stats = statsFrom(object))
        picture.setStats(*stats);
}

void ClusterView::Impl::exhausted(const QString& problem)
{
    current.clear();
    picture.setDisconnected(problem);
    publish();
}

void ClusterView::Impl::fetchRing()
{
    fetch(route::ring.data(), [this](const QJsonObject& object) {
        if (auto ring = ringFrom(object))
            picture.setRing(std::move(*ring));
    });
}

void ClusterView::Impl::fetchStats()
{
    fetch(route::stats.data(), [this](const QJsonObject& object) { takeStats(object); });
}

// If a request fails, the next poll repeats it. The pool belongs to this object, so no callback runs after
// its destruction.
void ClusterView::Impl::fetch(const char* path, const std::function<void(const QJsonObject&)>& take)
{
    pool.send(current, {"GET", path, {}, {}}, MembersQuery::giveUp,
              [this, take, node = current](const NodeResult& result) {
                  if (node != current || !result || result->status != 200)
                      return;
                  if (const auto object = objectFrom(result->body)) {
                      take(*object);
                      publish();
                  }
              });
}

void ClusterView::Impl::publish()
{
    ClusterSnapshot next = picture.snapshot(now());
    if (next == snapshot)
        return;
    snapshot = std::move(next);
    Q_EMIT q->changed(snapshot);
}

ClusterView::ClusterView(QList<QUrl> seeds, QObject* parent)
    : QObject(parent)
    , m_impl(std::make_unique<Impl>(this, std::move(seeds)))
{
    qRegisterMetaType<ClusterSnapshot>();
}

ClusterView::~ClusterView() = default;

void ClusterView::addSeeds(const QList<QUrl>& seeds)
{
    for (const QUrl& seed : seeds) {
        if (!m_impl->seeds.contains(seed))
            m_impl->seeds.append(seed);
    }
}

void ClusterView::start()
{
    m_impl->start();
}

void ClusterView::stop(const QString& reason)
{
    m_impl->stop(reason);
}

const ClusterSnapshot& ClusterView::snapshot() const
{
    return m_impl->snapshot;
}

QList<QUrl> ClusterView::nodeUrls() const
{
    return m_impl->nodeUrls();
}

void ClusterView::refresh()
{
    m_impl->poll();
}

} // namespace ringmaster
