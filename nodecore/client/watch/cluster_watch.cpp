// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/watch/cluster_watch.h"

#include "nodecore/client/snapshot_builder.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/feed_words.h"

namespace ringmaster {

namespace {

constexpr std::chrono::seconds memberInterval{2};

// Returns true if trying again will not help.
bool isRefusal(const ClientError& error)
{
    const bool isTemporary = error.word == ErrorWord::TooSlow || error.word == ErrorWord::TooManyAttempts;
    return error.tls != TlsProblem::None || (error.status >= 400 && error.status < 500 && !isTemporary);
}

ClientError removalOf(const QString& member)
{
    ClientError error;
    error.status = httpStatusOf(ErrorWord::Conflict);
    error.word = ErrorWord::Conflict;
    error.message =
        QStringLiteral("%1 was removed from the cluster and does not answer. Watch another member.")
            .arg(member);
    return error;
}

bool isGone(const MemberSnapshot& member)
{
    return hasLeftRing(member) && !member.reachable;
}

} // namespace

ClusterWatch::ClusterWatch(Options options)
    : m_options(std::move(options))
    , m_client(m_options.nodes)
{
    const bool isResumed = m_options.position != WatchPosition();
    m_options.startsNow = m_options.startsNow && m_options.position.tokens.isEmpty();
    for (const MemberSnapshot& member : std::as_const(m_options.members)) {
        if (!isResumed && (m_options.startsNow ? hasLeftRing(member) : isGone(member)))
            finishWith(member);
    }
    if (m_options.members.isEmpty()) {
        for (const QUrl& url : std::as_const(m_options.nodes))
            follow(url.authority(), url);
    } else {
        m_memberTimer.setSingleShot(true);
        connect(&m_memberTimer, &QTimer::timeout, this, &ClusterWatch::askForMembers);
        m_memberTimer.start(memberInterval);
        followMembers(m_options.members);
        QTimer::singleShot(0, this, &ClusterWatch::dropGoneMembers);
    }
    m_options.startsNow = false;
}

void ClusterWatch::askForMembers()
{
    m_client.json(route::members, this, [this](const ClientResult<QJsonObject>& answer) {
        m_memberTimer.start(memberInterval);
        const Parsed<ClusterSnapshot> listed = membersFrom(answer.value_or(QJsonObject()));
        if (!listed || listed->cluster != m_options.cluster)
            return;
        followMembers(withSchemeOf(m_options.nodes.first(), *listed).members);
        dropGoneMembers();
    });
}

bool ClusterWatch::isWatched(const QString& node) const
{
    return m_options.onlyMember.isEmpty() || node == m_options.onlyMember;
}

void ClusterWatch::finishWith(const MemberSnapshot& former)
{
    m_options.position.formerMembers.insert(former.id.toString(), former.actor.toString());
}

bool ClusterWatch::isFinishedWith(const MemberSnapshot& former) const
{
    return m_options.position.formerMembers.value(former.id.toString()) == former.actor.toString();
}

void ClusterWatch::followMembers(const QList<MemberSnapshot>& members)
{
    m_members = members;
    QList<QUrl> urls = m_options.nodes;
    for (const MemberSnapshot& member : members) {
        if (isGone(member))
            continue;
        if (!urls.contains(member.url()))
            urls.append(member.url());
        if (!isWatched(member.name))
            continue;
        if (!hasLeftRing(member)) {
            m_options.position.formerMembers.remove(member.id.toString());
            m_lastReads.remove(member.name);
        } else if (!m_lastReads.contains(member.name)) {
            m_watches.erase(member.name); // a running request may be answered with an older end of the log
            m_lastReads.insert(member.name);
        }
        follow(member.name, member.url());
    }
    m_client.setNodes(urls);
}

// A former member is read for as long as it answers. If it joins again, it is read from its oldest change.
void ClusterWatch::dropGoneMembers()
{
    QSet<QString> present;
    QSet<QString> listed;
    for (const MemberSnapshot& member : std::as_const(m_members)) {
        listed.insert(member.name);
        if (!isGone(member))
            present.insert(member.name);
    }
    const auto drop = [this](const QString& node) {
        m_watches.erase(node);
        m_lastReads.remove(node);
        m_options.position.tokens.remove(node);
    };
    const auto answers = [this](const QString& node) {
        const auto watch = m_watches.find(node);
        return watch != m_watches.end() && !watch->second->error();
    };
    const QString gap =
        QStringLiteral("%1 is no longer a member, and the rest of its change log cannot be read.");
    for (const MemberSnapshot& member : std::as_const(m_members)) {
        const bool hasSuccessor = present.contains(member.name); // a removed name may join again
        if (!isGone(member) || !isWatched(member.name) || (!hasSuccessor && answers(member.name)))
            continue;
        if (!isFinishedWith(member))
            Q_EMIT gapFound(member.name, gap.arg(member.name));
        finishWith(member);
        if (hasSuccessor)
            continue;
        drop(member.name);
        if (!m_options.onlyMember.isEmpty() && member.state == MemberState::Removed)
            Q_EMIT refused(removalOf(member.name));
    }
    for (const QString& node : m_options.position.tokens.keys()) {
        if (listed.contains(node) || !isWatched(node) || answers(node))
            continue;
        Q_EMIT gapFound(node, gap.arg(node));
        drop(node);
    }
}

void ClusterWatch::follow(const QString& node, const QUrl& url)
{
    std::unique_ptr<NodeWatch>& watch = m_watches[node];
    if (watch)
        return watch->setUrl(url);
    const quint64 lookBack = m_options.position.tokens.contains(node) ? 0 : m_options.lookBack;
    const QLatin1StringView start = m_options.startsNow || lookBack > 0 ? sinceNow : sinceOldest;
    watch =
        std::make_unique<NodeWatch>(NodeWatch::Options{.url = url,
                                                       .name = m_options.members.isEmpty() ? QString() : node,
                                                       .prefix = m_options.prefix,
                                                       .since = m_options.position.tokens.value(node, start),
                                                       .lookBack = lookBack});
    connect(watch.get(), &NodeWatch::pageCame, this,
            [this, node](const ClientFeedPage& page) { takePage(node, page); });
    connect(watch.get(), &NodeWatch::outcomeChanged, this, [this, node] { takeOutcome(node); });
    connect(watch.get(), &NodeWatch::nodeChanged, this, &ClusterWatch::refused);
    connect(watch.get(), &NodeWatch::gapFound, this,
            [this, node](const QString& message) { Q_EMIT gapFound(node, message); });
}

void ClusterWatch::takePage(const QString& node, const ClientFeedPage& page)
{
    QList<WatchedWrite> writes;
    for (const ClientKeyChange& change : page.changes)
        writes += m_filter.newWritesIn(change);
    if (!writes.isEmpty())
        Q_EMIT writesCame(node, writes);
    m_options.position.tokens.insert(node, page.token);
    if (page.hasMore || !m_lastReads.contains(node))
        return;
    for (const MemberSnapshot& member : std::as_const(m_members)) {
        if (member.name == node && hasLeftRing(member) && member.reachable)
            finishWith(member);
    }
}

std::optional<ClientError> ClusterWatch::refusalByAll() const
{
    std::optional<ClientError> refusal;
    for (const auto& [node, watch] : m_watches) {
        if (!watch->error())
            return std::nullopt;
        if (!refusal && isRefusal(*watch->error()))
            refusal = watch->error();
    }
    return refusal;
}

// Reports nothing before all nodes have an outcome, so that a refusal by all of them is reported only once.
void ClusterWatch::takeOutcome(const QString& node)
{
    const auto hasOutcome = [](const auto& each) { return each.second->hasOutcome(); };
    if (!m_hasStarted && !std::ranges::all_of(m_watches, hasOutcome))
        return;
    if (const auto refusal = refusalByAll())
        return Q_EMIT refused(*refusal);
    int answering = 0;
    for (const auto& [name, watch] : m_watches) {
        answering += watch->error() ? 0 : 1;
        if (m_hasStarted && name != node)
            continue;
        if (watch->error()) {
            m_reportedFailures.insert(name);
            Q_EMIT nodeFailed(name, *watch->error());
        } else if (m_reportedFailures.remove(name)) {
            Q_EMIT nodeReturned(name);
        }
    }
    if (!std::exchange(m_hasStarted, true))
        Q_EMIT started(answering);
}

} // namespace ringmaster
