// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/bench/generator.h"

#include "nodecore/io/httpclient/keyring.h"
#include "nodecore/io/httpclient/node_socket.h"
#include "nodecore/io/httpclient/response_parser.h"
#include "nodecore/protocol/route.h"

#include <QElapsedTimer>
#include <QTimer>

#include <algorithm>
#include <numeric>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster {

namespace {

constexpr qsizetype maxAnswerBytes = 16 * 1024 * 1024;
constexpr int checkIntervalMs = 100;
constexpr qint64 answerTimeoutNs = 6'000'000'000; // longer than a node's own timeout of 5 s

// Extracts the context from the answer to a write, without the cost of a JSON parser.
QByteArray contextIn(const QByteArray& body)
{
    static const QByteArray field = "\"context\"";
    qsizetype at = body.lastIndexOf(field);
    if (at < 0)
        return {};
    at = body.indexOf('"', at + field.size());
    const qsizetype end = at < 0 ? -1 : body.indexOf('"', at + 1);
    return end < 0 ? QByteArray() : body.mid(at + 1, end - at - 1);
}

} // namespace

quint64 LoadResult::errorCount() const
{
    return std::accumulate(errors.begin(), errors.end(), quint64(0));
}

class LoadGenerator::Impl {
public:
    struct Connection {
        explicit Connection(QUrl to)
            : node(std::move(to))
        {}
        QUrl node;
        std::unique_ptr<NodeSocket> socket;
        HttpResponseParser parser{maxAnswerBytes};
        bool waiting = false; // for an answer
        bool read = false;
        bool writesNext = false; // the key that it is reading
        int number = 0;
        int key = 0;
        qint64 dueNs = 0;
        qint64 sentNs = 0;
    };

    Impl(LoadGenerator* self, LoadSpec load);
    void start();
    void stop();
    void takeKeysOf(Impl& earlier)
    {
        keys.swap(earlier.keys);
        abandoned.swap(earlier.abandoned);
    }
    std::vector<WrittenKey> writtenKeys() const;

    LoadGenerator* q;
    LoadSpec spec;
    LoadResult result;
    QElapsedTimer clock;
    bool running = false;

private:
    void open(Connection& connection);
    void sendNext(Connection& connection);
    void send(Connection& connection, qint64 dueNs);
    void sendDue();
    void answered(Connection& connection);
    void record(Connection& connection);
    void failed(Connection& connection, const QString& why);
    void checkTime();
    void finishWhenAnswered();
    void transmit(Connection& connection);
    void releaseKey(Connection& connection);
    QByteArray nameOf(int key) const;
    void giveAnotherName(int key);

    struct LoadKey {
        int name = 0; // number of names that this key has had
        bool written = false;
        QByteArray context;
    };
    std::vector<std::unique_ptr<Connection>> connections;
    std::vector<LoadKey> keys;
    std::vector<QByteArray> abandoned; // names
    qint64 stoppedNs = 0;
    QByteArray value;
    Workload workload;
    QTimer timer;
    QTimer dueTimer; // only with a rate
    quint64 begun = 0;
    size_t nextConnection = 0;
};

LoadGenerator::Impl::Impl(LoadGenerator* self, LoadSpec load)
    : q(self)
    , spec(std::move(load))
    , keys(static_cast<size_t>(spec.keys))
    , value(spec.valueSize, 'x')
    , workload(spec)
{
    QObject::connect(&timer, &QTimer::timeout, q, [this] { checkTime(); });
    dueTimer.setTimerType(Qt::PreciseTimer);
    QObject::connect(&dueTimer, &QTimer::timeout, q, [this] { sendDue(); });
}

void LoadGenerator::Impl::start()
{
    running = true;
    clock.start();
    timer.start(checkIntervalMs);
    if (spec.rate > 0)
        dueTimer.start(1);
    for (int i = 0; i < spec.connections && !spec.nodes.isEmpty(); ++i) {
        connections.push_back(std::make_unique<Connection>(spec.nodes.at(i % spec.nodes.size())));
        Connection* connection = connections.back().get();
        connection->number = i;
        open(*connection);
    }
}

void LoadGenerator::Impl::open(Connection& connection)
{
    SharedCredentials credentials;
    if (usesTls(connection.node))
        credentials = keyring::credentialsFor(connection.node);
    connection.socket = std::make_unique<NodeSocket>(connection.node, credentials);
    NodeSocket* socket = connection.socket.get();
    QObject::connect(socket, &NodeSocket::ready, q, [this, &connection] { sendNext(connection); });
    QObject::connect(socket, &NodeSocket::readyRead, q, [this, &connection] { answered(connection); });
    QObject::connect(socket, &NodeSocket::ended, q, [this, &connection, socket] {
        const std::optional<NodeFailure> refusal = socket->tlsFailure();
        failed(connection, refusal ? refusal->detail : socket->errorString());
    });
    connection.sentNs = clock.nsecsElapsed();
    socket->open();
}

void LoadGenerator::Impl::sendNext(Connection& connection)
{
    if (!running)
        return;
    if (spec.rate > 0)
        sendDue();
    else
        send(connection, clock.nsecsElapsed());
}

// Sends the requests that are due, as far as connections are free.
void LoadGenerator::Impl::sendDue()
{
    const qint64 now = clock.nsecsElapsed();
    for (size_t asked = 0; asked < connections.size(); ++asked) {
        const auto due = static_cast<qint64>(static_cast<double>(begun) * 1e9 / spec.rate);
        if (!running || due > now)
            return;
        Connection& connection = *connections[nextConnection++ % connections.size()];
        if (connection.waiting || !connection.socket->isReady())
            continue;
        ++begun;
        send(connection, due);
    }
}

void LoadGenerator::Impl::send(Connection& connection, qint64 dueNs)
{
    const std::optional<Workload::Request> next = workload.next(connection.number);
    if (!next)
        return;
    connection.key = next->key;
    connection.writesNext = next->isWrite && spec.readsBeforeWrite;
    connection.read = !next->isWrite || connection.writesNext;
    connection.dueNs = dueNs;
    transmit(connection);
}

void LoadGenerator::Impl::transmit(Connection& connection)
{
    NodeRequest request;
    request.method = connection.read ? "GET" : "PUT";
    request.target = route::filled(route::value, nameOf(connection.key));
    if (!connection.read) {
        LoadKey& key = keys[static_cast<size_t>(connection.key)];
        key.written = true;
        request.body = value;
        if (!key.context.isEmpty())
            request.headers.emplaceBack("X-Ring-Context", key.context);
    }
    connection.parser.reset();
    connection.waiting = true;
    connection.sentNs = clock.nsecsElapsed();
    connection.socket->write(connection.socket->serialised(request));
}

void LoadGenerator::Impl::releaseKey(Connection& connection)
{
    if (connection.waiting && (!connection.read || connection.writesNext))
        workload.endWrite(connection.key);
}

QByteArray LoadGenerator::Impl::nameOf(int key) const
{
    const int name = keys[static_cast<size_t>(key)].name;
    QByteArray text = spec.keyPrefix + QByteArray::number(key);
    if (name > 0)
        text += '.' + QByteArray::number(name);
    return text;
}

// A failed write may exist, and the next write would become its sibling.
void LoadGenerator::Impl::giveAnotherName(int key)
{
    abandoned.push_back(nameOf(key));
    LoadKey& renamed = keys[static_cast<size_t>(key)];
    renamed = {.name = renamed.name + 1, .written = false, .context = {}};
}

void LoadGenerator::Impl::answered(Connection& connection)
{
    connection.parser.feed(connection.socket->readAll());
    if (connection.parser.failed()) {
        failed(connection, connection.parser.problem());
    } else if (connection.parser.finished() && connection.waiting) {
        const int status = connection.parser.status();
        if (connection.writesNext && running && connection.parser.keepAlive() &&
            (status == 200 || status == 404)) {
            result.absent += status == 404 ? 1 : 0;
            connection.read = connection.writesNext = false;
            return transmit(connection);
        }
        record(connection);
        if (connection.parser.keepAlive())
            sendNext(connection);
        else
            connection.socket->close(); // opened again at the next check
    }
}

void LoadGenerator::Impl::record(Connection& connection)
{
    releaseKey(connection);
    connection.waiting = false;
    const int status = connection.parser.status();
    const bool absent = connection.read && status == 404;
    const bool done = status == 200 || absent;
    if (!connection.read) {
        const QByteArray body = connection.parser.takeBody();
        if (done)
            keys[static_cast<size_t>(connection.key)].context = contextIn(body);
        else if (body.contains("\"may_exist\":true"))
            giveAnotherName(connection.key);
    }
    if (!running) // the time is over, so this answer does not count
        return finishWhenAnswered();
    if (!done) {
        ++result.errors[QString::number(status)];
        return;
    }
    const std::chrono::nanoseconds took(clock.nsecsElapsed() - connection.dueNs);
    (connection.read ? result.reads : result.writes).add(took);
    result.absent += absent ? 1 : 0;
}

void LoadGenerator::Impl::failed(Connection& connection, const QString& why)
{
    releaseKey(connection);
    if (std::exchange(connection.waiting, false) && !connection.read)
        giveAnotherName(connection.key);
    if (!running)
        return finishWhenAnswered();
    ++result.errors[why];
    // Connect again at the next check instead of at once, because a failed node refuses connections
    // immediately.
    QMetaObject::invokeMethod(connection.socket.get(), &NodeSocket::abort, Qt::QueuedConnection);
}

void LoadGenerator::Impl::checkTime()
{
    const qint64 now = clock.nsecsElapsed();
    const bool isFillOver = spec.order == KeyDistribution::Fill &&
                            (result.writes.count() == keys.size() || !result.errors.isEmpty());
    if (!running || isFillOver || static_cast<double>(now) >= spec.seconds * 1e9) {
        stop();
        finishWhenAnswered();
        return;
    }
    for (const auto& connection : connections) {
        if (connection->socket->isClosed())
            open(*connection);
        else if ((connection->waiting || !connection->socket->isReady()) &&
                 now - connection->sentNs > answerTimeoutNs)
            failed(*connection, QStringLiteral("no answer"));
    }
}

void LoadGenerator::Impl::stop()
{
    if (!running)
        return;
    running = false;
    dueTimer.stop();
    stoppedNs = clock.nsecsElapsed();
    result.seconds = static_cast<double>(stoppedNs) / 1e9;
    if (spec.rate > 0)
        result.notSent =
            static_cast<quint64>(std::max(0.0, result.seconds * spec.rate - static_cast<double>(begun)));
}

// Waits for running requests. A write that is cut off could be carried out after the cleanup.
void LoadGenerator::Impl::finishWhenAnswered()
{
    const bool waits = std::any_of(connections.begin(), connections.end(),
                                   [](const auto& connection) { return connection->waiting; });
    if (!timer.isActive() || (waits && clock.nsecsElapsed() - stoppedNs < answerTimeoutNs))
        return;
    timer.stop();
    for (const auto& connection : connections) {
        if (connection->waiting && !connection->read)
            giveAnotherName(connection->key);
    }
    QMetaObject::invokeMethod(
        q,
        [this] {
            connections.clear();
            Q_EMIT q->finished();
        },
        Qt::QueuedConnection);
}

std::vector<LoadGenerator::WrittenKey> LoadGenerator::Impl::writtenKeys() const
{
    std::vector<WrittenKey> all;
    for (const QByteArray& name : abandoned)
        all.push_back({name, {}});
    for (int i = 0; i < spec.keys; ++i) {
        const LoadKey& key = keys[static_cast<size_t>(i)];
        if (key.written)
            all.push_back({nameOf(i), key.context});
    }
    return all;
}

LoadGenerator::LoadGenerator(LoadSpec spec, QObject* parent)
    : QObject(parent)
    , m_impl(std::make_unique<Impl>(this, std::move(spec)))
{}

LoadGenerator::~LoadGenerator() = default;

void LoadGenerator::takeKeysOf(LoadGenerator& earlier)
{
    m_impl->takeKeysOf(*earlier.m_impl);
}

void LoadGenerator::start()
{
    m_impl->start();
}

void LoadGenerator::stop()
{
    m_impl->stop();
}

std::vector<LoadGenerator::WrittenKey> LoadGenerator::writtenKeys() const
{
    return m_impl->writtenKeys();
}

LoadResult LoadGenerator::result() const
{
    LoadResult result = m_impl->result;
    if (m_impl->running)
        result.seconds = static_cast<double>(m_impl->clock.nsecsElapsed()) / 1e9;
    return result;
}

} // namespace ringmaster
