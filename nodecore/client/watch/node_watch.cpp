// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/watch/node_watch.h"

#include "nodecore/engine/storage/changelog/feed_position.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/feed_words.h"

namespace ringmaster {

using namespace std::chrono_literals;

namespace {

constexpr int longPollMs = 3000; // well below the time for which a NodeClient waits
// Under load, this pause lets changes gather, so that the node answers few requests.
constexpr auto pauseAfterPage = 20ms;
constexpr auto pauseAfterError = 500ms;

ClientError changeOfNode(const QString& address, const QString& before, const QString& now)
{
    ClientError error;
    error.status = httpStatusOf(ErrorWord::Conflict);
    error.word = ErrorWord::Conflict;
    error.message =
        QStringLiteral("At %1, first %2 has answered and then %3; it is probably a load balancer. "
                       "Each node has its own change log, so a watch needs the nodes' own addresses.")
            .arg(address, before, now);
    return error;
}

} // namespace

NodeWatch::NodeWatch(Options options)
    : m_options(std::move(options))
    , m_client({m_options.url})
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &NodeWatch::poll);
    poll();
}

void NodeWatch::setUrl(const QUrl& url)
{
    if (std::exchange(m_options.url, url) != url)
        m_client.setNodes({url});
}

void NodeWatch::poll()
{
    const auto pair = [](QLatin1StringView name, const QByteArray& value) {
        return QString(name) + u'=' + QString::fromLatin1(pathSegment(value));
    };
    const bool isFollowing = m_hasOutcome && !m_error;
    const QStringList query{pair(parameter::since, m_options.since.toUtf8()),
                            pair(parameter::prefix, m_options.prefix),
                            pair(parameter::waitMs, QByteArray::number(isFollowing ? longPollMs : 0))};
    m_client.json(route::changes + QStringLiteral("?") + query.join(u'&'), this,
                  [this](const ClientResult<QJsonObject>& answer) { take(answer); });
}

ClientResult<ClientFeedPage> NodeWatch::pageIn(const ClientResult<QJsonObject>& answer) const
{
    if (!answer && answer.error().word != ErrorWord::TooFarBehind)
        return std::unexpected(answer.error());
    Parsed<ClientFeedPage> page = answer ? feedPageFrom(*answer) : feedGapFrom(answer.error().body);
    const QString address = m_options.url.authority();
    if (!page)
        return std::unexpected(badAnswer(address, page.error()));
    // Another node may have taken the address. Its gap must not replace this node's token.
    if (!m_options.name.isEmpty() && page->node != m_options.name)
        return std::unexpected(badAnswer(address, QStringLiteral("it calls itself ") + page->node));
    return std::move(*page);
}

// The first gap gets a short pause, because a small log may be overwritten again during a long one.
std::chrono::milliseconds NodeWatch::pauseAfter(const ClientFeedPage& page, bool isGap)
{
    if (isGap) {
        m_lastGapPause = std::clamp(2 * m_lastGapPause, pauseAfterPage, pauseAfterError);
        return m_lastGapPause;
    }
    if (page.hasMore)
        return 0ms;
    m_lastGapPause = 0ms;
    return pauseAfterPage;
}

// Chooses where the next request begins, and returns false if the page is already the first one to report. A
// node reports a gap for a position before its last restart or before its oldest change, so each gap halves
// the distance.
bool NodeWatch::stepBack(const ClientFeedPage& page, bool isGap)
{
    const Result<FeedPosition> newest = FeedPosition::fromToken(page.token.toUtf8());
    if (!newest || (!isGap && m_options.since != sinceNow))
        m_options.lookBack = 0;
    if (m_options.lookBack == 0)
        return false;
    if (isGap)
        m_options.lookBack /= 2;
    m_options.since =
        newest->number <= m_options.lookBack
            ? QString(sinceOldest)
            : QString::fromLatin1(FeedPosition{newest->epoch, newest->number - m_options.lookBack}.token());
    return true;
}

void NodeWatch::take(const ClientResult<QJsonObject>& answer)
{
    const ClientResult<ClientFeedPage> page = pageIn(answer);
    if (page && m_answeringNode.isEmpty())
        m_answeringNode = page->node;
    if (page && page->node != m_answeringNode)
        return Q_EMIT nodeChanged(changeOfNode(m_options.url.authority(), m_answeringNode, page->node));
    if (page && stepBack(*page, !answer))
        return m_pause.start(0ms);
    const bool isAsBefore = page ? !m_error : m_error && m_error->word == page.error().word;
    m_error = page ? std::nullopt : std::optional(page.error());
    if (!page && m_options.since == sinceNow && m_options.lookBack == 0)
        m_options.since = sinceOldest; // the node may commit changes before the next request reaches it
    m_pause.start(page ? pauseAfter(*page, !answer) : pauseAfterError);
    if (page) {
        m_options.since = page->token;
        if (!answer)
            Q_EMIT gapFound(answer.error().message);
        Q_EMIT pageCame(*page);
    }
    if (!std::exchange(m_hasOutcome, true) || !isAsBefore)
        Q_EMIT outcomeChanged();
}

} // namespace ringmaster
