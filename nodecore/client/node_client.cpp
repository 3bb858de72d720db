// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/node_client.h"

#include "nodecore/client/batch/batch_json.h"
#include "nodecore/client/call_options.h"
#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/crdt/limits.h"
#include "nodecore/engine/version/kinds.h"
#include "nodecore/io/httpclient/node_pool.h"
#include "nodecore/protocol/content_type.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/crdt_words.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/verb_words.h"

#include <QElapsedTimer>
#include <QJsonDocument>
#include <QPointer>
#include <QTimer>
#include <QUrlQuery>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// After this time a read is also sent to the next node, because a frozen node accepts connections but never
// answers.
constexpr std::chrono::milliseconds patienceWithOthersLeft{2000};

QByteArray keyTarget(const Key& key, const ClientOptions& options, bool write, std::chrono::seconds ttl = {})
{
    return route::filled(route::value, pathSegment(key.bytes())) + queryOf(options, write, ttl);
}

// POST is also the method of requests that only read.
enum class Effect { ByMethod, OnlyReads };

bool isWrite(const NodeRequest& request, Effect effect)
{
    return request.method != "GET" && effect != Effect::OnlyReads;
}

// Returns the error for a request that no node has answered.
ClientError noAnswer(bool write, const QStringList& tried, bool mayExist)
{
    ClientError error;
    error.word = ErrorWord::NoAnswer;
    error.mayExist = mayExist;
    error.message =
        tried.isEmpty() ? u"There is no node to ask."_s : u"No node answers (%1)."_s.arg(tried.join(u"; "_s));
    if (mayExist)
        error.message =
            u"The node did not answer (%1). The write may still have been carried out: read the key "
            "before you write it again."_s.arg(tried.join(u"; "_s));
    else if (write)
        error.message += u" Nothing was written."_s;
    return error;
}

ClientError untrusted(const QStringList& tried, TlsProblem problem)
{
    ClientError error;
    error.word = ErrorWord::TlsFailed;
    error.tls = problem;
    error.message = u"No connection was made (%1)."_s.arg(tried.join(u"; "_s));
    return error;
}

// The write may have been carried out.
ClientError badAnswerTo(bool write, const QString& node, const QString& problem)
{
    ClientError error = badAnswer(node, problem);
    error.mayExist = write;
    return error;
}

// Any web server may return errors, but only nodes explain them in JSON.
ClientError errorOf(bool write, const NodeAnswer& answer, const QString& node)
{
    ClientError error = errorFrom(answer.status, answer.body);
    if (error.body.isEmpty()) {
        error = badAnswer(node, u"HTTP status %1 without an explanation"_s.arg(answer.status));
        error.status = answer.status;
    }
    // A proxy that has lost the node's answer returns 502, 503 or 504.
    if (write && answer.status >= 500 && !error.body.contains(field::error))
        error.mayExist = true;
    return error;
}

} // namespace

// A call that goes from node to node until one answers, shared by its callbacks. A slow node may still answer
// after the next one was asked: each has the whole timeout.
struct NodeCall {
    NodeRequest request;
    bool write = false;
    std::chrono::milliseconds timeout{};
    QPointer<QObject> context;
    std::function<void(std::expected<NodeAnswer, ClientError>, QString node)> done;
    QList<QUrl> remaining;
    QStringList tried;
    TlsProblem tls = TlsProblem::None; // of the last node that had one
    int outstanding = 0;               // nodes that were asked and may still answer
    bool isOver = false;

    bool isAwaited() const { return context && !isOver; }
    void finish(std::expected<NodeAnswer, ClientError> answer, const QString& node = {})
    {
        isOver = true;
        done(std::move(answer), node);
    }
};

class NodeClient::Impl {
public:
    explicit Impl(QList<QUrl> nodeUrls)
        : nodes(std::move(nodeUrls))
    {}

    void call(NodeRequest request, bool write, std::chrono::milliseconds timeout, QObject* context,
              std::function<void(std::expected<NodeAnswer, ClientError>, QString)> done);
    // Makes a call and converts the JSON object of its answer with `parse`.
    template <class T, class Parse>
    void callFor(NodeRequest request, std::chrono::milliseconds timeout, QObject* context,
                 ClientCallback<T> done, Parse parse, Effect effect = Effect::ByMethod);

    QList<QUrl> nodes;
    QUrl preferred; // the node that answered last
    NodePool pool;  // last member, because its callbacks use the others

private:
    void next(const std::shared_ptr<NodeCall>& call);
    void askNextIfSlow(const std::shared_ptr<NodeCall>& call);
    void failed(const std::shared_ptr<NodeCall>& call, const QUrl& node, const NodeFailure& failure);
};

void NodeClient::Impl::call(NodeRequest request, bool write, std::chrono::milliseconds timeout,
                            QObject* context,
                            std::function<void(std::expected<NodeAnswer, ClientError>, QString)> done)
{
    auto call = std::make_shared<NodeCall>();
    call->write = write;
    call->request = std::move(request);
    call->timeout = timeout;
    call->context = context;
    call->done = std::move(done);
    call->remaining = nodes;
    if (const qsizetype at = nodes.indexOf(preferred); at > 0)
        std::rotate(call->remaining.begin(), call->remaining.begin() + at, call->remaining.end());
    if (call->remaining.isEmpty())
        QMetaObject::invokeMethod(
            &pool, [this, call] { next(call); }, Qt::QueuedConnection);
    else
        next(call);
}

void NodeClient::Impl::next(const std::shared_ptr<NodeCall>& call)
{
    if (!call->isAwaited())
        return;
    if (call->remaining.isEmpty()) {
        if (call->outstanding == 0)
            call->finish(std::unexpected(call->tls == TlsProblem::None
                                             ? noAnswer(call->write, call->tried, false)
                                             : untrusted(call->tried, call->tls)));
        return;
    }
    const QUrl node = call->remaining.takeFirst();
    ++call->outstanding;
    pool.send(node, call->request, call->timeout, [this, call, node](NodeResult result) {
        --call->outstanding;
        if (!call->isAwaited())
            return;
        if (!result) {
            failed(call, node, result.error());
            return;
        }
        preferred = node;
        call->finish(std::move(*result), node.authority());
    });
    if (!call->write && !call->remaining.isEmpty())
        askNextIfSlow(call);
}

// The timer must not keep an answered call alive: its callback may hold many values.
void NodeClient::Impl::askNextIfSlow(const std::shared_ptr<NodeCall>& call)
{
    QTimer::singleShot(
        patienceWithOthersLeft, &pool, [this, weak = std::weak_ptr(call), left = call->remaining.size()] {
            const std::shared_ptr<NodeCall> slow = weak.lock();
            if (slow && slow->remaining.size() == left) // otherwise the next node was already asked
                next(slow);
        });
}

void NodeClient::Impl::failed(const std::shared_ptr<NodeCall>& call, const QUrl& node,
                              const NodeFailure& failure)
{
    call->tried.append(u"%1: %2"_s.arg(node.authority(), failure.detail));
    if (failure.tls != TlsProblem::None)
        call->tls = failure.tls;
    if (preferred == node || preferred.isEmpty())
        preferred = call->remaining.value(0);
    const bool isLast = call->remaining.isEmpty() && call->outstanding == 0;
    if (failure.kind == NodeFailure::Kind::BadAnswer && (call->write || isLast))
        return call->finish(std::unexpected(badAnswerTo(call->write, node.authority(), failure.detail)));
    // Never repeat a write that was sent: it may have been carried out.
    if (call->write && failure.kind != NodeFailure::Kind::NotConnected)
        call->finish(std::unexpected(noAnswer(true, call->tried.mid(call->tried.size() - 1), true)));
    else
        next(call);
}

template <class T, class Parse>
void NodeClient::Impl::callFor(NodeRequest request, std::chrono::milliseconds timeout, QObject* context,
                               ClientCallback<T> done, Parse parse, Effect effect)
{
    const bool write = isWrite(request, effect);
    QElapsedTimer clock;
    clock.start();
    call(std::move(request), write, timeout, context,
         [done = std::move(done), parse, write, clock](std::expected<NodeAnswer, ClientError> answer,
                                                       const QString& node) {
             if (!answer)
                 return done(std::unexpected(std::move(answer.error())));
             if (answer->status != 200)
                 return done(parse.onError(errorOf(write, *answer, node)));
             auto value = objectFrom(answer->body).and_then(parse.onObject);
             if (!value)
                 return done(std::unexpected(badAnswerTo(write, node, value.error())));
             [[maybe_unused]] const double tookMs = static_cast<double>(clock.nsecsElapsed()) / 1e6;
             if constexpr (std::is_same_v<T, ClientValue>)
                 value->tookMs = tookMs;
             done(std::move(*value));
         });
}

namespace {

// Converts an answer to a T: onObject for status 200, onError for all others.
template <class T>
struct ParseAs {
    std::function<Parsed<T>(const QJsonObject&)> onObject;
    std::function<ClientResult<T>(ClientError)> onError = [](ClientError error) -> ClientResult<T> {
        return std::unexpected(std::move(error));
    };
};

// Any web server may return 404. A node's answer also names the key and the quorum.
ClientResult<ClientValue> absentIsAValue(ClientError error, const Key& key)
{
    if (error.word != ErrorWord::Absent || !error.quorum || !isAbout(error.body, key.bytes()))
        return std::unexpected(std::move(error));
    ClientValue value;
    value.context = error.context;
    if (error.body.contains(field::version))
        value.version = 0;
    value.quorum = error.quorum.value_or(ClientQuorum{});
    if (auto trace = traceFrom(error.body.value(field::trace).toObject()))
        value.trace = std::move(*trace);
    return value;
}

using ParseValue = Parsed<ClientValue> (*)(const QJsonObject&);

ParseAs<ClientValue> parseAbout(const Key& key, ParseValue parse)
{
    return {[key, parse](const QJsonObject& object) -> Parsed<ClientValue> {
        if (!isAbout(object, key.bytes()))
            return std::unexpected(u"the answer is for another key"_s);
        return parse(object);
    }};
}

ParseAs<ClientValue> parseRead(const Key& key)
{
    ParseAs<ClientValue> read = parseAbout(key, readFrom);
    read.onError = [key](ClientError error) { return absentIsAValue(std::move(error), key); };
    return read;
}

ClientError unstorableType()
{
    ClientError error;
    error.status = httpStatusOf(ErrorWord::Malformed);
    error.word = ErrorWord::Malformed;
    error.message =
        u"A content type has at most %1 ASCII characters. Nothing was written."_s.arg(maxContentTypeBytes);
    return error;
}

NodeRequest writeRequest(const char* method, const Key& key, const WholeValue& value,
                         const QByteArray& ringContext, const ClientOptions& options)
{
    NodeRequest request{method, keyTarget(key, options, true, value.ttl), {}, value.bytes};
    if (!value.contentType.isEmpty())
        request.headers.emplaceBack("Content-Type",
                                    options.isNewValue ? value.contentType : crdt::asCopy(value.contentType));
    else if (!value.bytes.isEmpty())
        request.headers.emplaceBack("Content-Type", typeOfPlainBytes.toByteArray());
    if (value.ttl.count() > 0 && value.expiresMs > 0)
        request.headers.emplaceBack("X-Ring-Expires-Ms", QByteArray::number(value.expiresMs));
    // An empty context covers nothing, whereas a delete without one would remove everything.
    if (!ringContext.isEmpty() || (request.method == "DELETE" && !options.overwrites))
        // encoded, or an invalid token could begin another header field
        request.headers.emplaceBack("X-Ring-Context", ringContext.toPercentEncoding());
    if (!options.idempotencyId.isEmpty())
        request.headers.emplaceBack("Idempotency-Key", options.idempotencyId.toPercentEncoding());
    if (options.ifAbsent)
        request.headers.emplaceBack("If-None-Match", "*");
    if (options.ifUnchanged)
        request.headers.emplaceBack("If-Match", '"' + ringContext.toPercentEncoding() + '"');
    return request;
}

} // namespace

NodeClient::NodeClient(QList<QUrl> nodes, QObject* parent)
    : QObject(parent)
    , m_impl(std::make_unique<Impl>(std::move(nodes)))
{}

NodeClient::~NodeClient() = default;

void NodeClient::setNodes(QList<QUrl> nodes)
{
    m_impl->nodes = std::move(nodes);
}

void NodeClient::setCredentials(std::shared_ptr<const Credentials> credentials)
{
    m_impl->pool.setCredentials(std::move(credentials));
}

QList<QUrl> NodeClient::nodes() const
{
    return m_impl->nodes;
}

void NodeClient::get(const Key& key, const ClientOptions& options, QObject* context,
                     ClientCallback<ClientValue> done)
{
    m_impl->callFor<ClientValue>({"GET", keyTarget(key, options, false), {}, {}}, answerTimeout(options),
                                 context, std::move(done), parseRead(key));
}

void NodeClient::put(const Key& key, const WholeValue& value, const QByteArray& ringContext,
                     const ClientOptions& options, QObject* context, ClientCallback<ClientValue> done)
{
    // A node would drop such a type, and a line end in it would begin another header field.
    if (!isContentType(value.contentType))
        return QTimer::singleShot(0, this, [caller = QPointer<QObject>(context), done = std::move(done)] {
            if (caller)
                done(std::unexpected(unstorableType()));
        });
    m_impl->callFor<ClientValue>(writeRequest("PUT", key, value, ringContext, options),
                                 answerTimeout(options), context, std::move(done),
                                 parseAbout(key, writtenFrom));
}

void NodeClient::remove(const Key& key, const QByteArray& ringContext, const ClientOptions& options,
                        QObject* context, ClientCallback<ClientValue> done)
{
    m_impl->callFor<ClientValue>(writeRequest("DELETE", key, {}, ringContext, options),
                                 answerTimeout(options), context, std::move(done),
                                 parseAbout(key, writtenFrom));
}

void NodeClient::increment(const Key& key, qint64 by, std::chrono::seconds ttl, const ClientOptions& options,
                           QObject* context, ClientCallback<ClientValue> done)
{
    NodeRequest request = writeRequest("POST", key, {}, {}, options);
    request.target = route::filled(route::increment, pathSegment(key.bytes())) +
                     "?by=" + QByteArray::number(by) + queryOf(options, true, ttl).replace('?', '&');
    m_impl->callFor<ClientValue>(std::move(request), answerTimeout(options), context, std::move(done),
                                 parseAbout(key, writtenFrom));
}

void NodeClient::update(const Key& key, const crdt::Update& update, std::chrono::seconds ttl,
                        const ClientOptions& options, QObject* context, ClientCallback<ClientValue> done)
{
    // The routes of updates can set an expiry, but not remove one.
    if (update.scope == crdt::Update::Scope::ItemsAndTtl && ttl.count() == 0) {
        const auto updateItems = [=, this](const ClientResult<ClientValue>& kept) {
            if (update.changes.empty() || (!kept && kept.error().word != ErrorWord::Absent))
                return done(kept);
            this->update(key, {update.type, update.changes}, {}, options, context, done);
        };
        const QByteArray target =
            route::filled(route::ttl, pathSegment(key.bytes())) + queryOf(options, true);
        return m_impl->callFor<ClientValue>({"DELETE", target, {}, {}}, answerTimeout(options), context,
                                            updateItems, parseAbout(key, writtenFrom));
    }
    NodeRequest request = writeRequest("POST", key, {}, {}, options);
    request.target = route::filled(crdt_word::routeOf(update.type), pathSegment(key.bytes())) + '?' +
                     verb_word::keepTtl.data() +
                     (update.scope == crdt::Update::Scope::Items ? "=true" : "=false") +
                     queryOf(options, true, ttl).replace('?', '&');
    if (update.changes.empty()) // a change of the expiry must not create a value
        request.headers.emplaceBack("If-Match", "*");
    if (!traitsOf(update.type).hasItems())
        request.target +=
            "&by=" +
            QByteArray::number(update.changes.empty() ? 0 : update.changes.front().item.number.value_or(0));
    else
        request.body = crdt::toJson(update);
    m_impl->callFor<ClientValue>(std::move(request), answerTimeout(options), context, std::move(done),
                                 parseAbout(key, writtenFrom));
}

void NodeClient::batch(const QList<ClientBatchEntry>& entries, const ClientOptions& options, QObject* context,
                       ClientCallback<QList<ClientResult<ClientValue>>> done)
{
    using Results = QList<ClientResult<ClientValue>>;
    const bool write = !entries.isEmpty() && entries.first().op != RequestTrace::Kind::Get;
    NodeRequest request{"POST", route::batch.data() + queryOf(options, write), {}, batchBody(entries)};
    request.headers.emplaceBack("Content-Type", "application/json");
    m_impl->callFor<Results>(
        std::move(request), answerTimeout(options), context, std::move(done),
        ParseAs<Results>{[entries](const QJsonObject& answer) { return batchResultsFrom(answer, entries); }},
        write ? Effect::ByMethod : Effect::OnlyReads);
}

void NodeClient::placement(const Key& key, QObject* context, ClientCallback<ClientPlacement> done)
{
    m_impl->callFor<ClientPlacement>(
        {"GET", route::filled(route::placement, pathSegment(key.bytes())), {}, {}}, answerTimeout({}),
        context, std::move(done), ParseAs<ClientPlacement>{placementFrom});
}

void NodeClient::keys(const QByteArray& prefix, const QString& cursor, int limit, QObject* context,
                      ClientCallback<ClientKeysPage> done)
{
    QByteArray target = QByteArray(route::keys.data()) + "?limit=" + QByteArray::number(limit);
    if (!prefix.isEmpty())
        target += "&prefix=" + prefix.toPercentEncoding();
    if (!cursor.isEmpty())
        target += "&cursor=" + QUrl::toPercentEncoding(cursor);
    m_impl->callFor<ClientKeysPage>({"GET", target, {}, {}}, answerTimeout({}), context, std::move(done),
                                    ParseAs<ClientKeysPage>{keysPageFrom});
}

namespace {

Parsed<QJsonObject> unparsed(const QJsonObject& object)
{
    return object;
}

NodeRequest jsonRequest(const QByteArray& method, const QString& path, const QJsonObject& body)
{
    NodeRequest request{method, QUrl(path, QUrl::TolerantMode).toEncoded(), {}, {}};
    if (method == "DELETE")
        return request;
    request.headers.emplaceBack("Content-Type", "application/json");
    request.body = QJsonDocument(body).toJson(QJsonDocument::Compact);
    return request;
}

} // namespace

void NodeClient::json(const QString& path, QObject* context, ClientCallback<QJsonObject> done)
{
    const QByteArray target = QUrl(path, QUrl::TolerantMode).toEncoded();
    m_impl->callFor<QJsonObject>({"GET", target, {}, {}}, answerTimeout({}), context, std::move(done),
                                 ParseAs<QJsonObject>{unparsed});
}

void NodeClient::post(const QString& path, const QJsonObject& body, QObject* context,
                      ClientCallback<QJsonObject> done)
{
    send("POST", path, body, context, std::move(done));
}

void NodeClient::send(const QByteArray& method, const QString& path, const QJsonObject& body,
                      QObject* context, ClientCallback<QJsonObject> done)
{
    m_impl->callFor<QJsonObject>(jsonRequest(method, path, body), answerTimeout({}), context, std::move(done),
                                 ParseAs<QJsonObject>{unparsed});
}

void NodeClient::setStrict(const QByteArray& prefix, bool isStrict, QObject* context,
                           ClientCallback<QJsonObject> done)
{
    constexpr std::chrono::minutes searchTime{5}; // each member looks through its keys
    m_impl->callFor<QJsonObject>({isStrict ? "PUT" : "DELETE",
                                  route::strict.data() + ("?prefix=" + prefix.toPercentEncoding()),
                                  {},
                                  {}},
                                 searchTime, context, std::move(done), ParseAs<QJsonObject>{unparsed});
}

} // namespace ringmaster
