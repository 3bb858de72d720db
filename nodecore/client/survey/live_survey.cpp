// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/survey/live_survey.h"

#include "nodecore/client/member_calls.h"
#include "nodecore/client/members_query.h"
#include "nodecore/client/published_ports.h"
#include "nodecore/client/sides.h"
#include "nodecore/client/survey/member_follower.h"
#include "nodecore/protocol/route.h"

#include <algorithm>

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

LiveSurvey::LiveSurvey(QList<QUrl> seeds, QObject* parent)
    : QObject(parent)
    , m_seeds(std::move(seeds))
{
    m_clock.start();
    m_turns.setInterval(turnEvery);
    m_soon.setInterval(gatherViewsFor);
    m_soon.setSingleShot(true);
    connect(&m_turns, &QTimer::timeout, this, [this] { turn(); });
    connect(&m_soon, &QTimer::timeout, this, [this] { update(); });
}

LiveSurvey::~LiveSurvey() = default;

void LiveSurvey::start()
{
    m_turns.start();
    search();
}

void LiveSurvey::stop(const QString& reason)
{
    m_turns.stop();
    m_soon.stop();
    endSearch();
    m_followers.clear();
    m_builder.setDisconnected(reason);
    publish(m_builder.snapshot());
}

MemberFollower* LiveSurvey::followerOf(const QString& member) const
{
    const auto found = m_followers.find(member);
    return found == m_followers.end() ? nullptr : found->second.get();
}

bool LiveSurvey::answers(const QString& member) const
{
    const MemberFollower* follower = followerOf(member);
    return follower != nullptr && follower->report().isAnswering;
}

bool LiveSurvey::anyAnswers() const
{
    return std::ranges::any_of(m_followers,
                               [](const auto& each) { return each.second->report().isAnswering; });
}

void LiveSurvey::turn()
{
    for (const auto& [name, follower] : m_followers)
        follower->turn(m_merger.undecided().contains(name));
    if (!anyAnswers()) {
        if (now() - m_searchedAt >= searchEvery)
            search();
    } else if (!m_snapshot.connected || (m_areFiguresDue && now() - m_updatedAt >= figuresEvery)) {
        update();
    } else {
        fetchRing();
    }
}

void LiveSurvey::search()
{
    if (m_query || !isOn() || anyAnswers())
        return;
    m_searchedAt = now();
    QList<QUrl> candidates = m_builder.nodeUrls();
    for (const QUrl& seed : std::as_const(m_seeds)) {
        if (!candidates.contains(seed))
            candidates.append(seed);
    }
    m_query = std::make_unique<MembersQuery>(m_pool, candidates + m_remembered, nullptr);
    m_query->setRemembered(m_remembered, m_seeds);
    connect(m_query.get(), &MembersQuery::answered, this,
            [this](const QUrl& node, const ClusterSnapshot& view) {
                for (const QUrl& seed : std::as_const(m_seeds)) {
                    if (std::ranges::count(withSchemeOf(node, view).members, seed, &MemberSnapshot::url) == 0)
                        published::learn(seed, this, [] {});
                }
                takeFound(node, view);
            });
    connect(m_query.get(), &MembersQuery::exhausted, this, [this](const QString& problem) {
        endSearch();
        if (anyAnswers())
            return;
        m_builder.setDisconnected(problem);
        publish(m_builder.snapshot());
    });
    m_query->start();
}

void LiveSurvey::endSearch()
{
    if (!m_query)
        return;
    m_query->disconnect(this);
    m_query->setParent(&m_pool); // the query must not outlive the pool
    m_query.release()->deleteLater();
}

// The node may belong to another cluster than the one that was followed before.
void LiveSurvey::takeFound(const QUrl& node, const ClusterSnapshot& view)
{
    endSearch();
    if (anyAnswers())
        return;
    m_remembered.clear();
    m_followers.clear();
    m_merger = {};
    m_foundAt = now();
    m_base = view.answeredBy;
    follow(m_base, node).takeView(view);
    update();
}

MemberFollower& LiveSurvey::follow(const QString& member, const QUrl& url)
{
    const auto isMember = [this, member](const ClusterSnapshot& view) {
        return isViewOfMember(view, member, m_builder.members());
    };
    auto& follower = m_followers[member];
    follower = std::make_unique<MemberFollower>(
        member, url, [this] { return now(); }, isMember);
    connect(follower.get(), &MemberFollower::viewChanged, this, [this] {
        if (!m_soon.isActive())
            m_soon.start();
    });
    connect(follower.get(), &MemberFollower::figuresChanged, this, [this] { m_areFiguresDue = true; });
    connect(follower.get(), &MemberFollower::eventReceived, this, &LiveSurvey::eventReceived);
    follower->poll();
    return *follower;
}

void LiveSurvey::followMembers()
{
    QMap<QString, QUrl> wanted;
    for (const MemberSnapshot& member : m_builder.members().members) {
        const QUrl url = m_builder.urlOf(member);
        if (url.isValid() && (member.reachable || !hasLeftRing(member)))
            wanted.insert(member.name, url);
    }
    if (const QList<QUrl> urls = wanted.values(); std::exchange(m_addresses, urls) != urls)
        Q_EMIT addressesChanged(urls);
    if (wanted.size() > mostFollowed) {
        const qsizetype step = (wanted.size() + sampleSize - 1) / sampleSize;
        wanted.removeIf([step, at = qsizetype(0)](const auto&) mutable { return at++ % step != 0; });
    }
    std::erase_if(m_followers,
                  [&](const auto& each) { return each.first != m_base && !wanted.contains(each.first); });
    for (auto each = wanted.cbegin(); each != wanted.cend(); ++each) {
        MemberFollower* follower = followerOf(each.key());
        if (follower == nullptr)
            follow(each.key(), each.value());
        else if (!follower->report().isAnswering) // otherwise its address works, perhaps as the only one
            follower->setUrl(each.value());
    }
}

// Keeps the base if possible, because another member may not have heard the latest news yet.
void LiveSurvey::chooseBase(const QStringList& among)
{
    if (among.contains(m_base) && answers(m_base))
        return;
    qsizetype most = -1;
    for (const QString& member : among) {
        if (!answers(member))
            continue;
        const MemberList& listed = followerOf(member)->report().view.members;
        if (const qsizetype reached = std::ranges::count_if(listed, &MemberSnapshot::reachable);
            reached > most) {
            most = reached;
            m_base = member;
        }
    }
}

ClusterSnapshot LiveSurvey::merged()
{
    MemberReports reports;
    for (const auto& [name, follower] : m_followers)
        reports.insert(name, follower->report());
    m_builder.setMembers(followerOf(m_base)->url(), reports[m_base].view);
    m_builder.setStats(reports[m_base].stats);
    return m_merger.merge(m_builder.snapshot(), reports, now());
}

// Until the other members have answered, the view of the first one could be that of a small side.
bool LiveSurvey::isFirstLookIncomplete() const
{
    const auto hasTried = [](const auto& each) { return each.second->hasTried(); };
    return now() - m_foundAt < MembersQuery::patience &&
           (!std::ranges::all_of(m_followers, hasTried) || m_ringAskedOf.isValid());
}

void LiveSurvey::update()
{
    m_updatedAt = now();
    m_areFiguresDue = false;
    QStringList followed;
    for (const auto& each : m_followers)
        followed.append(each.first);
    chooseBase(followed);
    if (!answers(m_base)) { // the search tells whether the cluster is gone
        ClusterSnapshot next = m_snapshot;
        for (MemberSnapshot& member : next.members)
            member.hasAnswered = false;
        if (now() - m_foundAt >= searchEvery)
            search();
        return publish(next);
    }
    m_builder.setMembers(followerOf(m_base)->url(), followerOf(m_base)->report().view);
    followMembers();
    fetchRing();
    if (isFirstLookIncomplete())
        return m_soon.start();
    ClusterSnapshot next = merged();
    chooseBase(groupsOf(next).value(0));
    publish(m_base == next.answeredBy ? next : merged());
}

void LiveSurvey::fetchRing()
{
    if (!answers(m_base) || !m_builder.ringIsStale() || now() - m_ringAskedAt < fetchRingEvery)
        return;
    const QUrl node = followerOf(m_base)->url();
    if (std::exchange(m_ringAskedOf, node) == node)
        return;
    m_ringAskedAt = now();
    m_pool.send(node, {"GET", route::ring.data(), {}, {}}, MembersQuery::giveUp,
                [this, node](const NodeResult& result) {
                    if (node != m_ringAskedOf)
                        return;
                    m_ringAskedOf.clear();
                    if (!isOn() || !result || result->status != 200)
                        return;
                    if (auto ring = objectFrom(result->body).and_then(ringFrom)) {
                        m_builder.setRing(std::move(*ring));
                        update();
                    }
                });
}

void LiveSurvey::publish(ClusterSnapshot next)
{
    if (withoutTimes(next) == withoutTimes(m_snapshot))
        return;
    if (now() - m_publishedAt < figuresEvery && withoutFigures(next) == withoutFigures(m_snapshot)) {
        m_areFiguresDue = true;
        return;
    }
    m_publishedAt = now();
    m_snapshot = std::move(next);
    Q_EMIT changed(m_snapshot);
}

QUrl LiveSurvey::urlOf(const MemberSnapshot& member) const
{
    const MemberFollower* follower = followerOf(member.name);
    if (follower != nullptr && follower->report().isAnswering)
        return follower->url();
    return follower != nullptr && follower->hasFoundStranger() ? QUrl() : m_builder.urlOf(member);
}

QList<QUrl> LiveSurvey::nodeUrls() const
{
    const QList<QStringList> groups = groupsOf(m_snapshot);
    QList<QUrl> answering;
    QList<QUrl> running;
    QList<QUrl> others;
    for (const MemberSnapshot& member : m_snapshot.members) {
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
    return all.isEmpty() ? m_seeds : all;
}

void LiveSurvey::addSeeds(const QList<QUrl>& seeds)
{
    for (const QUrl& seed : seeds) {
        if (!m_seeds.contains(seed))
            m_seeds.append(seed);
    }
}

QUrl LiveSurvey::urlOf(const QString& member) const
{
    const MemberSnapshot* found = findMember(snapshot().members, member);
    return found != nullptr ? urlOf(*found) : QUrl();
}

void LiveSurvey::refresh(const QString& member)
{
    if (MemberFollower* follower = followerOf(member))
        follower->poll();
    search();
}

void LiveSurvey::forget(const QString& member)
{
    if (MemberFollower* follower = followerOf(member)) {
        follower->forget();
        update();
    }
}

} // namespace ringmaster
