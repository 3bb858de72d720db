// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/survey/live_survey.h"

#include "nodecore/client/member_calls.h"
#include "nodecore/client/members_query.h"
#include "nodecore/client/published_ports.h"
#include "nodecore/client/sides.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/client/survey/member_follower.h"
#include "nodecore/client/survey/report_merger.h"
#include "nodecore/protocol/route.h"

#include <QElapsedTimer>
#include <QTimer>

#include <algorithm>
#include <map>

namespace ringmaster {
namespace {

constexpr SurveyTime turnEvery{100};
constexpr SurveyTime gatherViewsFor{20};
constexpr SurveyTime figuresEvery{500};
constexpr SurveyTime searchEvery{1000};
constexpr SurveyTime fetchRingEvery{200};

// The times change by themselves.
ClusterSnapshot withoutTimes(ClusterSnapshot snapshot)
{
    for (MemberSnapshot& member : snapshot.members)
        member.unreachableMs = 0;
    return snapshot;
}

ClusterSnapshot withoutFigures(ClusterSnapshot snapshot)
{
    for (MemberSnapshot& member : snapshot.members) {
        member.keys = 0;
        member.requestsPerSecond = 0;
        member.hints.clear();
    }
    snapshot.requestsPerSecond = 0;
    snapshot.getLatency = {};
    snapshot.putLatency = {};
    return withoutTimes(std::move(snapshot));
}

} // namespace

class LiveSurvey::Impl {
public:
    Impl(LiveSurvey* self, QList<QUrl> seedUrls);

    void start();
    void stop(const QString& reason);
    void search();
    void update();
    QList<QUrl> nodeUrls() const;
    QUrl urlOf(const MemberSnapshot& member) const;
    MemberFollower* followerOf(const QString& member) const;
    bool isOn() const { return turns.isActive(); }

    QList<QUrl> seeds;
    QList<QUrl> remembered;
    ClusterSnapshot snapshot;

private:
    SurveyTime now() const { return SurveyTime(clock.elapsed()); }
    bool answers(const QString& member) const;
    bool anyAnswers() const;
    void turn();
    void takeFound(const QUrl& node, const ClusterSnapshot& view);
    void endSearch();
    MemberFollower& follow(const QString& member, const QUrl& url);
    void followMembers();
    void chooseBase(const QStringList& among);
    ClusterSnapshot merged();
    bool isFirstLookIncomplete() const;
    void fetchRing();
    void publish(ClusterSnapshot next);

    LiveSurvey* q;
    QElapsedTimer clock;
    QTimer turns;
    QTimer soon;
    NodePool pool;
    std::unique_ptr<MembersQuery> query;
    std::map<QString, std::unique_ptr<MemberFollower>> followers;
    QString base; // the member whose view is in `builder`
    SnapshotBuilder builder;
    ReportMerger merger;
    QList<QUrl> addresses;
    SurveyTime searchedAt = longAgo;
    SurveyTime foundAt = longAgo;
    SurveyTime ringAskedAt = longAgo;
    SurveyTime updatedAt = longAgo;
    SurveyTime publishedAt = longAgo;
    QUrl ringAskedOf; // empty: no request is running
    bool areFiguresDue = false;
};

LiveSurvey::Impl::Impl(LiveSurvey* self, QList<QUrl> seedUrls)
    : seeds(std::move(seedUrls))
    , q(self)
{
    clock.start();
    turns.setInterval(turnEvery);
    soon.setInterval(gatherViewsFor);
    soon.setSingleShot(true);
    QObject::connect(&turns, &QTimer::timeout, q, [this] { turn(); });
    QObject::connect(&soon, &QTimer::timeout, q, [this] { update(); });
}

void LiveSurvey::Impl::start()
{
    turns.start();
    search();
}

void LiveSurvey::Impl::stop(const QString& reason)
{
    turns.stop();
    soon.stop();
    endSearch();
    followers.clear();
    builder.setDisconnected(reason);
    publish(builder.snapshot());
}

MemberFollower* LiveSurvey::Impl::followerOf(const QString& member) const
{
    const auto found = followers.find(member);
    return found == followers.end() ? nullptr : found->second.get();
}

bool LiveSurvey::Impl::answers(const QString& member) const
{
    const MemberFollower* follower = followerOf(member);
    return follower != nullptr && follower->report().isAnswering;
}

bool LiveSurvey::Impl::anyAnswers() const
{
    return std::ranges::any_of(followers, [](const auto& each) { return each.second->report().isAnswering; });
}

void LiveSurvey::Impl::turn()
{
    for (const auto& [name, follower] : followers)
        follower->turn(merger.undecided().contains(name));
    if (!anyAnswers()) {
        if (now() - searchedAt >= searchEvery)
            search();
    } else if (!snapshot.connected || (areFiguresDue && now() - updatedAt >= figuresEvery)) {
        update();
    } else {
        fetchRing();
    }
}

void LiveSurvey::Impl::search()
{
    if (query || !isOn() || anyAnswers())
        return;
    searchedAt = now();
    QList<QUrl> candidates = builder.nodeUrls();
    for (const QUrl& seed : std::as_const(seeds)) {
        if (!candidates.contains(seed))
            candidates.append(seed);
    }
    query = std::make_unique<MembersQuery>(pool, candidates + remembered, nullptr);
    query->setRemembered(remembered, seeds);
    QObject::connect(
        query.get(), &MembersQuery::answered, q, [this](const QUrl& node, const ClusterSnapshot& view) {
            for (const QUrl& seed : std::as_const(seeds)) {
                if (std::ranges::count(withSchemeOf(node, view).members, seed, &MemberSnapshot::url) == 0)
                    published::learn(seed, q, [] {});
            }
            takeFound(node, view);
        });
    QObject::connect(query.get(), &MembersQuery::exhausted, q, [this](const QString& problem) {
        endSearch();
        if (anyAnswers())
            return;
        builder.setDisconnected(problem);
        publish(builder.snapshot());
    });
    query->start();
}

void LiveSurvey::Impl::endSearch()
{
    if (!query)
        return;
    query->disconnect(q);
    query->setParent(&pool); // the query must not outlive the pool
    query.release()->deleteLater();
}

// The node may belong to another cluster than the one that was followed before.
void LiveSurvey::Impl::takeFound(const QUrl& node, const ClusterSnapshot& view)
{
    endSearch();
    if (anyAnswers())
        return;
    remembered.clear();
    followers.clear();
    merger = {};
    foundAt = now();
    base = view.answeredBy;
    follow(base, node).takeView(view);
    update();
}

MemberFollower& LiveSurvey::Impl::follow(const QString& member, const QUrl& url)
{
    const auto isMember = [this, member](const ClusterSnapshot& view) {
        return isViewOfMember(view, member, builder.members());
    };
    auto& follower = followers[member];
    follower = std::make_unique<MemberFollower>(
        member, url, [this] { return now(); }, isMember);
    QObject::connect(follower.get(), &MemberFollower::viewChanged, q, [this] {
        if (!soon.isActive())
            soon.start();
    });
    QObject::connect(follower.get(), &MemberFollower::figuresChanged, q, [this] { areFiguresDue = true; });
    QObject::connect(follower.get(), &MemberFollower::eventReceived, q, &LiveSurvey::eventReceived);
    follower->poll();
    return *follower;
}

void LiveSurvey::Impl::followMembers()
{
    QMap<QString, QUrl> wanted;
    for (const MemberSnapshot& member : builder.members().members) {
        const QUrl url = builder.urlOf(member);
        if (url.isValid() && (member.reachable || !hasLeftRing(member)))
            wanted.insert(member.name, url);
    }
    if (const QList<QUrl> urls = wanted.values(); std::exchange(addresses, urls) != urls)
        Q_EMIT q->addressesChanged(urls);
    if (wanted.size() > mostFollowed) {
        const qsizetype step = (wanted.size() + sampleSize - 1) / sampleSize;
        wanted.removeIf([step, at = qsizetype(0)](const auto&) mutable { return at++ % step != 0; });
    }
    std::erase_if(followers,
                  [&](const auto& each) { return each.first != base && !wanted.contains(each.first); });
    for (auto each = wanted.cbegin(); each != wanted.cend(); ++each) {
        MemberFollower* follower = followerOf(each.key());
        if (follower == nullptr)
            follow(each.key(), each.value());
        else if (!follower->report().isAnswering) // otherwise its address works, perhaps as the only one
            follower->setUrl(each.value());
    }
}

// Keeps the base if possible, because another member may not have heard the latest news yet.
void LiveSurvey::Impl::chooseBase(const QStringList& among)
{
    if (among.contains(base) && answers(base))
        return;
    qsizetype most = -1;
    for (const QString& member : among) {
        if (!answers(member))
            continue;
        const MemberList& listed = followerOf(member)->report().view.members;
        if (const qsizetype reached = std::ranges::count_if(listed, &MemberSnapshot::reachable);
            reached > most) {
            most = reached;
            base = member;
        }
    }
}

ClusterSnapshot LiveSurvey::Impl::merged()
{
    MemberReports reports;
    for (const auto& [name, follower] : followers)
        reports.insert(name, follower->report());
    builder.setMembers(followerOf(base)->url(), reports[base].view);
    builder.setStats(reports[base].stats);
    return merger.merge(builder.snapshot(), reports, now());
}

// Until the other members have answered, the view of the first one could be that of a small side.
bool LiveSurvey::Impl::isFirstLookIncomplete() const
{
    const auto hasTried = [](const auto& each) { return each.second->hasTried(); };
    return now() - foundAt < MembersQuery::patience &&
           (!std::ranges::all_of(followers, hasTried) || ringAskedOf.isValid());
}

void LiveSurvey::Impl::update()
{
    updatedAt = now();
    areFiguresDue = false;
    QStringList followed;
    for (const auto& each : followers)
        followed.append(each.first);
    chooseBase(followed);
    if (!answers(base)) { // the search tells whether the cluster is gone
        ClusterSnapshot next = snapshot;
        for (MemberSnapshot& member : next.members)
            member.hasAnswered = false;
        if (now() - foundAt >= searchEvery)
            search();
        return publish(next);
    }
    builder.setMembers(followerOf(base)->url(), followerOf(base)->report().view);
    followMembers();
    fetchRing();
    if (isFirstLookIncomplete())
        return soon.start();
    ClusterSnapshot next = merged();
    chooseBase(groupsOf(next).value(0));
    publish(base == next.answeredBy ? next : merged());
}

void LiveSurvey::Impl::fetchRing()
{
    if (!answers(base) || !builder.ringIsStale() || now() - ringAskedAt < fetchRingEvery)
        return;
    const QUrl node = followerOf(base)->url();
    if (std::exchange(ringAskedOf, node) == node)
        return;
    ringAskedAt = now();
    pool.send(node, {"GET", route::ring.data(), {}, {}}, MembersQuery::giveUp,
              [this, node](const NodeResult& result) {
                  if (node != ringAskedOf)
                      return;
                  ringAskedOf.clear();
                  if (!isOn() || !result || result->status != 200)
                      return;
                  if (auto ring = objectFrom(result->body).and_then(ringFrom)) {
                      builder.setRing(std::move(*ring));
                      update();
                  }
              });
}

void LiveSurvey::Impl::publish(ClusterSnapshot next)
{
    if (withoutTimes(next) == withoutTimes(snapshot))
        return;
    if (now() - publishedAt < figuresEvery && withoutFigures(next) == withoutFigures(snapshot)) {
        areFiguresDue = true;
        return;
    }
    publishedAt = now();
    snapshot = std::move(next);
    Q_EMIT q->changed(snapshot);
}

QUrl LiveSurvey::Impl::urlOf(const MemberSnapshot& member) const
{
    const MemberFollower* follower = followerOf(member.name);
    if (follower != nullptr && follower->report().isAnswering)
        return follower->url();
    return follower != nullptr && follower->hasFoundStranger() ? QUrl() : builder.urlOf(member);
}

QList<QUrl> LiveSurvey::Impl::nodeUrls() const
{
    const QList<QStringList> groups = groupsOf(snapshot);
    QList<QUrl> answering;
    QList<QUrl> running;
    QList<QUrl> others;
    for (const MemberSnapshot& member : snapshot.members) {
        const QUrl url = urlOf(member);
        if (!url.isValid() || (groups.size() > 1 && !groups.first().contains(member.name)))
            continue;
        const bool serves = member.reachable && !hasLeftRing(member);
        // A node that has just started refuses requests while it awaits other members.
        const bool isReady =
            answers(member.name) &&
            std::ranges::none_of(followerOf(member.name)->report().view.members, &MemberSnapshot::isAwaited);
        (!serves ? others : isReady ? answering : running).append(url);
    }
    // A client stays with the node that answered it last, and a write would wait for a frozen one.
    const QList<QUrl> all = answering.isEmpty() ? running + others : answering;
    return all.isEmpty() ? seeds : all;
}

LiveSurvey::LiveSurvey(QList<QUrl> seeds, QObject* parent)
    : QObject(parent)
    , m_impl(std::make_unique<Impl>(this, std::move(seeds)))
{}

LiveSurvey::~LiveSurvey() = default;

void LiveSurvey::setRemembered(const QList<QUrl>& addresses)
{
    m_impl->remembered = addresses;
}

void LiveSurvey::addSeeds(const QList<QUrl>& seeds)
{
    for (const QUrl& seed : seeds) {
        if (!m_impl->seeds.contains(seed))
            m_impl->seeds.append(seed);
    }
}

void LiveSurvey::start()
{
    m_impl->start();
}

void LiveSurvey::stop(const QString& reason)
{
    m_impl->stop(reason);
}

const ClusterSnapshot& LiveSurvey::snapshot() const
{
    return m_impl->snapshot;
}

QList<QUrl> LiveSurvey::nodeUrls() const
{
    return m_impl->nodeUrls();
}

QUrl LiveSurvey::urlOf(const QString& member) const
{
    const MemberSnapshot* found = findMember(snapshot().members, member);
    return found != nullptr ? m_impl->urlOf(*found) : QUrl();
}

void LiveSurvey::refresh(const QString& member)
{
    if (MemberFollower* follower = m_impl->followerOf(member))
        follower->poll();
    m_impl->search();
}

void LiveSurvey::forget(const QString& member)
{
    if (MemberFollower* follower = m_impl->followerOf(member)) {
        follower->forget();
        m_impl->update();
    }
}

} // namespace ringmaster
