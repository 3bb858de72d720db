// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/feed/feed_server.h"

#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/feed_words.h"
#include "nodecore/server/access/client_keys.h"
#include "nodecore/server/http/web_socket.h"

namespace ringmaster {

using namespace std::chrono_literals;

namespace {

constexpr int mostChangesInPage = 1000;
constexpr qsizetype pageBytes = 256 * 1024;
constexpr int defaultWaitMs = 30'000;
constexpr int mostWaitMs = 300'000;
// Commits that follow each other within this time share a page.
constexpr auto gatherTime = 5ms;
// How often the readers' deadlines, connections and rights are checked while nothing is written.
constexpr auto checkInterval = 250ms;

std::vector<ParameterRule> feedParameters(std::vector<ParameterRule> own)
{
    own.push_back(bytesParameter(parameter::since));
    own.push_back(keyParameter(parameter::prefix));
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
{
    if (!m_ports.feed)
        return;
    m_newestAtStart = m_ports.feed->newest().number;
    m_subscription = m_ports.feed->subscribe([this] { serveWithin(gatherTime); });
    m_timer.setSingleShot(true);
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { serveAll(); });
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
        return tl::make_unexpected(*refusal);
    const Result<FeedPosition> start = startOf(parameters, *m_ports.feed);
    if (!start)
        return tl::make_unexpected(HttpRefusal{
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
    if (m_readers.size() >= maxReaders)
        return HttpRefusal{ErrorWord::Unavailable,
                           QStringLiteral("%1 clients already follow the changes of %2. Try again.")
                               .arg(maxReaders)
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

quint64 FeedServer::sendPage(Reader& reader)
{
    if (const auto refusal = refusalOf(reader)) {
        std::exchange(reader.sink, nullptr)->refuse({*refusal});
        return 0;
    }
    if (!reader.loader.isReady(*m_ports.feed, reader.position, reader.limit, pageBytes,
                               [this] { serveWithin(0ms); }))
        return 0;
    auto page = m_ports.feed->read(reader.position, reader.limit, pageBytes);
    if (!page) {
        std::exchange(reader.sink, nullptr)->refuse(refusalFor(page.error()));
        return 0;
    }
    const quint64 read = workFor(*page);
    reader.position = page->next;
    std::erase_if(page->changes, [&reader](const KeyChange& change) {
        return !change.key.bytes().startsWith(reader.prefix);
    });
    if (!page->changes.empty() || reader.sink->isDue())
        reader.sink->send(*page);
    return read;
}

// Keeps the reader for another turn unless it has ended.
quint64 FeedServer::serve(Reader reader)
{
    const quint64 read = reader.sink->state() == FeedSink::State::Ready ? sendPage(reader) : 0;
    if (reader.sink && reader.sink->state() != FeedSink::State::Closed) {
        m_readers.push_back(std::move(reader));
        serveWithin(read >= mostChangesInPage ? 0ms : checkInterval);
    }
    return read;
}

void FeedServer::serveAll()
{
    size_t left = m_readers.size();
    for (quint64 read = 0; left > 0 && read < mostChangesInPage; --left) {
        Reader next = std::move(m_readers.front());
        m_readers.pop_front();
        read += serve(std::move(next));
    }
    if (left > 0)
        serveWithin(0ms);
}

void FeedServer::serveWithin(std::chrono::milliseconds delay)
{
    if (!m_readers.empty() && (!m_timer.isActive() || m_timer.intervalAsDuration() > delay))
        m_timer.start(delay);
}

void FeedServer::drain()
{
    for (const Reader& reader : std::exchange(m_readers, {})) {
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
            .readers = static_cast<int>(m_readers.size()),
            .gaps = m_gaps};
}

} // namespace ringmaster
