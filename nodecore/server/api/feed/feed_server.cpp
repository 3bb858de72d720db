// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/feed/feed_server.h"

#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/feed_words.h"
#include "nodecore/server/access/client_keys.h"
#include "nodecore/server/http/web_socket.h"

#include <algorithm>
#include <iterator>
#include <memory>

namespace ringmaster {

using namespace std::chrono_literals;

namespace {

constexpr int mostChangesInPage = 1000;
constexpr qsizetype pageBytes = 256 * 1024;
constexpr int defaultWaitMs = 30'000;
constexpr int mostWaitMs = 300'000;
// Commits that follow each other within this time share a page.
constexpr auto gatherTime = 5ms;
// How often the readers' deadlines, connections and rights are checked. Very many readers are checked less
// often.
constexpr auto checkInterval = 250ms;
constexpr size_t readersCheckedPerMs = 20;
// Sending a page takes about as long as reading so many changes.
constexpr quint64 workOfSending = 8;

std::vector<ParameterRule> feedParameters(std::vector<ParameterRule> own)
{
    own.push_back(bytesParameter(parameter::since));
    own.push_back(bytesParameter(parameter::prefix));
    own.push_back(plusParameter());
    own.push_back(numberParameter(parameter::limit, 1, mostChangesInPage));
    return own;
}

Result<Parameters> eventParametersOf(QByteArrayView query)
{
    return Parameters::judge(query, feedParameters({flagParameter(parameter::changes)}));
}

bool startsNow(const Parameters& parameters)
{
    return !parameters.has(parameter::since) ||
           QLatin1StringView(parameters.bytes(parameter::since)) == sinceNow;
}

// Returns the work for a page as a number of changes. A page that is full by its bytes counts as much as one
// that is full by its changes.
quint64 workFor(const FeedPage& page)
{
    if (page.hasMore)
        return mostChangesInPage;
    quint64 bytes = 0;
    for (const KeyChange& change : page.changes)
        bytes += static_cast<quint64>(change.set.size());
    return std::max<quint64>(page.changes.size(), bytes * mostChangesInPage / pageBytes);
}

quint64 workFor(const FeedText& page)
{
    constexpr qsizetype bytesSentPerChange = 4096;
    qsizetype bytes = 0;
    for (const QByteArray& change : page.changes)
        bytes += change.size();
    return workOfSending + static_cast<quint64>(bytes / bytesSentPerChange);
}

Result<FeedPosition> startOf(const Parameters& parameters, const ChangeFeed& feed)
{
    if (startsNow(parameters))
        return feed.newest();
    const QByteArray since = parameters.bytes(parameter::since);
    return QLatin1StringView(since) == sinceOldest ? feed.oldest() : FeedPosition::fromToken(since);
}

} // namespace

FeedServer::FeedServer(Ports ports)
    : m_ports(std::move(ports))
    , m_json(m_ports.keys, m_ports.node)
    , m_waiting(m_ports.feed ? m_ports.feed->newest() : FeedPosition())
{
    if (!m_ports.feed)
        return;
    m_newestAtStart = m_ports.feed->newest().number;
    m_subscription = m_ports.feed->subscribe([this] { serveWithin(gatherTime); });
    m_timer.setSingleShot(true);
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { serveAll(); });
    m_checkTimer.setSingleShot(true);
    QObject::connect(&m_checkTimer, &QTimer::timeout, &m_checkTimer, [this] { checkWaiting(); });
}

// ---- new readers ----------------------------------------------------------------------------------------

std::vector<Route> FeedServer::routes()
{
    return {{.path = route::changes.data(),
             .permission = Permission::ReadKeys,
             .handler = [this](const ApiRequest& request, const HttpReply& reply) { answer(request, reply); },
             .parameters = feedParameters(
                 {numberParameter(parameter::waitMs, 0, mostWaitMs), flagParameter(parameter::stream)})}};
}

void FeedServer::answer(const ApiRequest& request, const HttpReply& reply)
{
    const Parameters& parameters = request.parameters;
    const ClientKeys keys = ClientKeys(m_ports.keys).forClient(request.principal);
    if (const auto why = keys.beginWatch(parameters.bytes(parameter::prefix)))
        return reply.fail(*why);
    Admission reader = admit(parameters);
    if (!reader)
        return reply.fail(reader.error());
    // A client without a token gets one at once, unless it asks to wait.
    const int waitMs =
        parameters.number(parameter::waitMs).value_or(startsNow(parameters) ? 0 : defaultWaitMs);
    reader->client = reply.clientWatch();
    reader->sink = parameters.flag(parameter::stream).value_or(false)
                       ? lineSink(reply, m_json, [this] { serveWithin(gatherTime); })
                       : longPollSink(reply, m_json, std::chrono::milliseconds(waitMs));
    serve(std::move(*reader));
}

std::optional<HttpRefusal> FeedServer::judgeEvents(const HttpRequest& request) const
{
    const Result<Parameters> parameters = eventParametersOf(request.query);
    if (!parameters)
        return HttpRefusal{ErrorWord::Malformed, parameters.error().message};
    if (!parameters->flag(parameter::changes).value_or(false))
        return std::nullopt;
    const ClientKeys keys = ClientKeys(m_ports.keys).forClient(request.principal);
    if (const auto why = keys.beginWatch(parameters->bytes(parameter::prefix)))
        return HttpRefusal{errorWordOf(why->code), why->message};
    const Admission reader = admit(*parameters);
    return reader ? std::nullopt : std::optional(reader.error());
}

void FeedServer::followWithEvents(WebSocket& socket, QByteArrayView query, ClientWatch client)
{
    const Parameters parameters = eventParametersOf(query).value_or(Parameters());
    if (!parameters.flag(parameter::changes).value_or(false))
        return;
    Admission reader = admit(parameters);
    if (!reader)
        return socket.close();
    QObject::connect(&socket, &WebSocket::alive, &m_timer, [this] { serveWithin(gatherTime); });
    reader->client = std::move(client);
    reader->sink = eventSink(socket, m_json);
    serve(std::move(*reader));
}

FeedServer::Admission FeedServer::admit(const Parameters& parameters) const
{
    if (const auto refusal = refusalOfNewReaders())
        return std::unexpected(*refusal);
    const Result<FeedPosition> start = startOf(parameters, *m_ports.feed);
    if (!start)
        return std::unexpected(HttpRefusal{
            ErrorWord::Malformed,
            QStringLiteral(
                "The parameter \"since\" must be now, oldest, or the token of an earlier answer.")});
    return Reader{.position = *start,
                  .prefix = parameters.bytes(parameter::prefix),
                  .limit = parameters.number(parameter::limit).value_or(mostChangesInPage)};
}

std::optional<HttpRefusal> FeedServer::refusalOfNewReaders() const
{
    const QString& node = m_ports.node.config().name;
    if (!m_ports.feed)
        return HttpRefusal{
            ErrorWord::Forbidden,
            QStringLiteral(
                "%1 keeps no change log. Start the nodes with --change-log SIZE, "
                "for example --change-log 256M, or run \"ringctl cluster configure --change-log 256M\".")
                .arg(node)};
    if (const auto why = m_ports.node.refusalOfClients())
        return HttpRefusal{errorWordOf(why->code), why->message};
    if (m_ports.keys.secrets().isEmpty())
        return HttpRefusal{ErrorWord::Unavailable,
                           QStringLiteral("%1 has not met its cluster yet. Try again.").arg(node)};
    if (readerCount() >= m_ports.maxReaders)
        return HttpRefusal{ErrorWord::Unavailable,
                           QStringLiteral("%1 clients already follow the changes of %2. Try again.")
                               .arg(m_ports.maxReaders)
                               .arg(node)};
    return std::nullopt;
}

// ---- serving --------------------------------------------------------------------------------------------

std::optional<HttpRefusal> FeedServer::refusalOf(const Reader& reader) const
{
    const ClientIdentity client = reader.client();
    if (!client)
        return HttpRefusal{client.error().word, client.error().message};
    const auto why = ClientKeys(m_ports.keys).forClient(*client).refusalOf(reader.prefix, UserRole::Reader);
    return why ? std::optional(HttpRefusal{errorWordOf(why->code), why->message}) : std::nullopt;
}

FeedRefusal FeedServer::refusalFor(const FeedGap& gap)
{
    ++m_gaps;
    if (gap.cause == FeedGap::Cause::Damaged && m_ports.warn)
        m_ports.warn(QStringLiteral("an entry of the change log is damaged; its readers must start again"));
    const QString advice = QStringLiteral(" List the keys, then start again from the token in this answer.");
    return {{ErrorWord::TooFarBehind, sentenceOf(gap.cause) + advice}, gap.resumeAt};
}

// mayWait: becomes true if the reader has got all that the log or the dispatch had for it.
quint64 FeedServer::sendPage(Reader& reader, bool& mayWait)
{
    if (const auto refusal = refusalOf(reader)) {
        std::exchange(reader.sink, nullptr)->refuse({*refusal});
        return workOfSending;
    }
    if (reader.dispatched) {
        reader.position = reader.dispatched->next;
        reader.sink->send(*reader.dispatched);
        mayWait = true;
        return workFor(*reader.dispatched);
    }
    if (!reader.loader.isReady(*m_ports.feed, reader.position, reader.limit, pageBytes,
                               [this] { serveWithin(0ms); }))
        return 0;
    const auto page = m_ports.feed->read(reader.position, reader.limit, pageBytes);
    if (!page) {
        std::exchange(reader.sink, nullptr)->refuse(refusalFor(page.error()));
        return workOfSending;
    }
    reader.position = page->next;
    FeedText text{.changes = {}, .next = page->next, .hasMore = page->hasMore};
    for (const KeyChange& change : page->changes) {
        if (change.key.bytes().startsWith(reader.prefix))
            text.changes.append(m_json.textOf(change));
    }
    if (!text.changes.isEmpty() || reader.sink->isDue())
        reader.sink->send(text);
    mayWait = !page->hasMore;
    return workOfSending + workFor(*page);
}

// Keeps the reader unless it has ended.
quint64 FeedServer::serve(Reader reader)
{
    bool mayWait = false;
    const quint64 work = reader.sink->state() == FeedSink::State::Ready ? sendPage(reader, mayWait) : 0;
    reader.dispatched.reset();
    if (!reader.sink || reader.sink->state() == FeedSink::State::Closed)
        return work;
    const bool isBehind = reader.position.number < m_ports.feed->newest().number;
    if (mayWait && reader.position.number >= m_waiting.front().number)
        m_waiting.add(std::move(reader));
    else
        m_turns.push_back(std::move(reader));
    if (!m_checkTimer.isActive())
        m_checkTimer.start(checkInterval);
    if (work > 0 && isBehind)
        serveWithin(mayWait ? gatherTime : 0ms);
    return work;
}

quint64 FeedServer::dispatch()
{
    const FeedPosition front = m_waiting.front();
    if (m_waiting.size() == 0 || front == m_ports.feed->newest() ||
        !m_frontLoader.isReady(*m_ports.feed, front, mostChangesInPage, pageBytes,
                               [this] { serveWithin(0ms); }))
        return 0;
    const auto page = m_ports.feed->read(front, mostChangesInPage, pageBytes);
    if (!page) { // each reader meets the gap itself, unless it is beyond it
        giveTurns(m_waiting.takeIf([](const Reader&) { return true; }));
        return 0;
    }
    giveTurns(m_waiting.dispatch(*page, m_json));
    if (page->hasMore)
        serveWithin(0ms);
    return workFor(*page);
}

// The front stays until each reader has had its turn, so that those of a dispatch can wait again.
void FeedServer::serveAll()
{
    quint64 work = 0;
    if (m_turnsLeft == 0) {
        work = std::min<quint64>(dispatch(), mostChangesInPage - 1);
        m_turnsLeft = m_turns.size();
    } else {
        serveWithin(gatherTime); // for the dispatch that this call leaves out
    }
    for (; m_turnsLeft > 0 && work < mostChangesInPage; --m_turnsLeft) {
        Reader next = std::move(m_turns.front());
        m_turns.pop_front();
        work += serve(std::move(next));
    }
    if (m_turnsLeft > 0)
        serveWithin(0ms);
}

void FeedServer::checkWaiting()
{
    std::vector<Reader> due = m_waiting.takeIf([this](const Reader& reader) {
        return reader.sink->state() == FeedSink::State::Closed || reader.sink->isDue() || refusalOf(reader);
    });
    // They get only their token. If each read on from there, a burst of changes would be read once for each.
    for (Reader& reader : due) {
        const bool isBehind = reader.position.number < m_ports.feed->newest().number;
        reader.dispatched = std::make_shared<const FeedText>(FeedText{{}, reader.position, isBehind});
    }
    giveTurns(std::move(due));
    serveWithin(0ms);
    if (readerCount() > 0)
        m_checkTimer.start(
            std::max(checkInterval, std::chrono::milliseconds(m_waiting.size() / readersCheckedPerMs)));
}

void FeedServer::giveTurns(std::vector<Reader> readers)
{
    std::ranges::move(readers, std::back_inserter(m_turns));
}

void FeedServer::serveWithin(std::chrono::milliseconds delay)
{
    if (readerCount() > 0 && (!m_timer.isActive() || m_timer.intervalAsDuration() > delay))
        m_timer.start(delay);
}

void FeedServer::drain()
{
    giveTurns(m_waiting.takeIf([](const Reader&) { return true; }));
    m_turnsLeft = 0;
    for (const Reader& reader : std::exchange(m_turns, {})) {
        if (reader.sink->state() == FeedSink::State::Ready)
            reader.sink->send({.changes = {}, .next = reader.position, .hasMore = false});
    }
}

FeedStats FeedServer::stats() const
{
    ChangeFeed* const feed = m_ports.feed;
    if (!feed)
        return {};
    const FeedBacklog held = feed->backlog(feed->oldest());
    return {.capacityBytes = feed->capacityBytes(),
            .bytes = held.bytes,
            .changes = held.changes,
            .logged = feed->newest().number - m_newestAtStart,
            .readers = static_cast<int>(readerCount()),
            .gaps = m_gaps};
}

} // namespace ringmaster
