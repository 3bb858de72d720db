// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/watch/cluster_watch.h"

#include "nodecore/api/words/feed_words.h"
#include "nodecore/client/snapshot_builder.h"

namespace ringmaster {

namespace {

constexpr std::chrono::seconds memberInterval{2};

// Returns true if trying again will not help.
bool isRefusal(const ClientError& error)
{
    const bool isTemporary = error.word == ErrorWord::TooSlow || error.word == ErrorWord::TooManyAttempts;
    return error.tls != TlsProblem::None || (error.status >= 400 && error.status < 500 && !isTemporary);
}

} // namespace

ClusterWatch::ClusterWatch(Options options)
    : m_options(std::move(options))
    , m_client(m_options.nodes)
{
    m_options.startsNow = m_options.startsNow && m_options.tokens.isEmpty();
    if (m_options.members.isEmpty()) {
        for (const QUrl& url : std::as_const(m_options.nodes))
            follow(url.authority(), url);
    } else {
        m_memberTimer.setSingleShot(true);
        connect(&m_memberTimer, &QTimer::timeout, this, &ClusterWatch::askForMembers);
        m_memberTimer.start(memberInterval);
        followMembers(m_options.members);
    }
    m_options.startsNow = false;
}

void ClusterWatch::askForMembers()
{
    m_client.json(QStringLiteral("/api/v1/members"), this, [this](const ClientResult<QJsonObject>& answer) {
        m_memberTimer.start(memberInterval);
        const Parsed<ClusterSnapshot> listed = membersFrom(answer.value_or(QJsonObject()));
        if (listed && listed->cluster == m_options.cluster)
            followMembers(withSchemeOf(m_options.nodes.first(), *listed).members);
    });
}

void ClusterWatch::followMembers(const QList<MemberSnapshot>& members)
{
    QList<QUrl> urls = m_options.nodes;
    QSet<QString> present;
    for (const MemberSnapshot& member : members) {
        if (hasLeftRing(member) && !member.reachable)
            continue;
        present.insert(member.name);
        if (!urls.contains(member.url()))
            urls.append(member.url());
        if (m_options.onlyMember.isEmpty() || member.name == m_options.onlyMember)
            follow(member.name, member.url());
    }
    m_client.setNodes(urls);
    // A former member is read for as long as it answers. If it joins again, it has a new log.
    std::erase_if(m_watches, [&](const auto& each) {
        const bool isGone = !present.contains(each.first) && each.second->error();
        if (isGone)
            m_options.tokens.remove(each.first);
        return isGone;
    });
}

void ClusterWatch::follow(const QString& node, const QUrl& url)
{
    std::unique_ptr<NodeWatch>& watch = m_watches[node];
    if (watch)
        return watch->setUrl(url);
    watch = std::make_unique<NodeWatch>(NodeWatch::Options{
        .url = url,
        .name = m_options.members.isEmpty() ? QString() : node,
        .prefix = m_options.prefix,
        .since = m_options.tokens.value(node, m_options.startsNow ? sinceNow : sinceOldest)});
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
    m_options.tokens.insert(node, page.token);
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
