// SPDX-License-Identifier: GPL-3.0-or-later
// The route for reads and writes of many keys at once.
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/verb_words.h"
#include "nodecore/server/api/native/batch_body.h"
#include "nodecore/server/api/native/key_calls.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/secret_refusal.h"
#include "nodecore/server/api/side_by_side.h"

#include <QElapsedTimer>

#include <numeric>
#include <variant>

namespace ringmaster {

namespace {

constexpr size_t entriesAtOnce = 128; // of one batch: others want the node's thread, too
// An answer takes no more values beyond this size. So it is at most as large as this and one more value.
constexpr qsizetype fullAnswer = 8 * 1024 * 1024;

using BatchRequest = std::variant<GetRequest, PutRequest>;

// A batch while it is carried out. Each entry is an ordinary request with its own result.
class BatchRun : public std::enable_shared_from_this<BatchRun> {
public:
    BatchRun(const KeyPorts& ports, const HttpReply& reply, std::vector<BatchRequest> requests,
             const ApiRequest& from)
        : m_ports(ports)
        , m_reply(reply)
        , m_requests(std::move(requests))
        , m_results(m_requests.size())
        , m_time(from.timeout)
        , m_returnsSiblings(from.parameters.has(parameter::returned))
        , m_readParts{.quorum = false, .onlyNewest = wantsNewest(from)}
    {
        m_clock.start();
    }

    void start()
    {
        runSideBySide(
            m_requests.size(), entriesAtOnce,
            [self = shared_from_this()](size_t i, std::function<void()> finished) {
                self->begin(i, std::move(finished));
            },
            [self = shared_from_this()] { self->answer(); });
    }

private:
    using Finished = std::function<void()>;

    bool isFull() const { return m_bytes >= fullAnswer; }

    void begin(size_t i, Finished finished)
    {
        if (!m_reply.isAwaited())
            return finished(); // the client has gone: the rest of its batch does not begin
        const Duration left = m_time - std::chrono::nanoseconds(m_clock.nsecsElapsed());
        const bool isRead = std::holds_alternative<GetRequest>(m_requests[i]);
        if (left <= Duration::zero())
            refuse(i, ErrorCode::DeadlinePassed,
                   QStringLiteral("The time of the batch was over before this entry began. Nothing was %1.")
                       .arg(isRead ? QStringLiteral("read") : QStringLiteral("written")));
        else if (isRead && isFull())
            refuseValue(i);
        else if (isRead)
            return read(i, left, std::move(finished));
        else
            return write(i, left, std::move(finished));
        finished();
    }

    void read(size_t i, Duration left, Finished finished)
    {
        GetRequest& request = std::get<GetRequest>(m_requests[i]);
        request.options.timeout = left;
        const Key key = request.key;
        m_ports.keys.get(std::move(request),
                         [self = shared_from_this(), i, key,
                          finished = std::move(finished)](const RequestResult<GetResponse>& result) {
                             if (result && result->siblings.hasValue() && self->isFull()) {
                                 self->refuseValue(i);
                             } else {
                                 JsonWriter json(256);
                                 const int status =
                                     result ? beginRead(json, *result, key, self->m_readParts, self->m_ports)
                                            : beginFailure(json, result.error(), nullptr, {}, self->m_ports);
                                 self->keep(i, json, status);
                             }
                             finished();
                         });
    }

    void write(size_t i, Duration left, Finished finished)
    {
        PutRequest& request = std::get<PutRequest>(m_requests[i]);
        request.options.timeout = left;
        request.needsNoValue = !m_returnsSiblings;
        PutCallback done = [self = shared_from_this(), i, key = request.key, sent = request.context,
                            finished = std::move(finished)](const RequestResult<PutResponse>& result) {
            self->wrote(i, key, sent, result);
            finished();
        };
        m_ports.keys.put(std::move(request), std::move(done));
    }

    void wrote(size_t i, const Key& key, const VersionVector& sent, const RequestResult<PutResponse>& result)
    {
        JsonWriter json(256);
        int status = 0;
        if (result) {
            const AnswerParts with{.quorum = false, .siblings = m_returnsSiblings && !isFull()};
            status = beginWritten(json, *result, key, sent, with, m_ports);
        } else {
            status = beginFailure(json, result.error(), &key, {.present = !isFull()}, m_ports);
        }
        keep(i, json, status);
    }

    void refuseValue(size_t i)
    {
        refuse(
            i, ErrorCode::TooLarge,
            QStringLiteral("The answer to the batch is full, so this key's value is not in it. Ask for the "
                           "key again."));
    }

    void refuse(size_t i, ErrorCode code, const QString& message)
    {
        JsonWriter json(256);
        const ErrorWord word = errorWordOf(code);
        beginError(json, word, message);
        keep(i, json, httpStatusOf(word));
    }

    // Closes the result's object.
    void keep(size_t i, JsonWriter& json, int status)
    {
        json.integerField(field::status, status);
        json.endObject();
        m_results[i] = json.take();
        m_bytes += m_results[i].size();
    }

    void answer()
    {
        if (!m_reply.isAwaited())
            return;
        QByteArray body;
        body.reserve(m_bytes + static_cast<qsizetype>(m_results.size()) + 16);
        body += "{\"results\":[";
        for (QByteArray& result : m_results) {
            body += std::exchange(result, {});
            body += ',';
        }
        body.chop(1);
        body += "]}";
        m_reply.send({.body = std::move(body)});
    }

    KeyPorts m_ports;
    HttpReply m_reply;
    std::vector<BatchRequest> m_requests;
    std::vector<QByteArray> m_results; // JSON objects
    qsizetype m_bytes = 0;             // of the results
    QElapsedTimer m_clock;
    Duration m_time; // for the whole batch
    bool m_returnsSiblings;
    AnswerParts m_readParts;
};

// Returns the error of the first invalid entry.
Result<std::vector<BatchRequest>> requestsOf(std::vector<BatchEntry> entries, const ApiRequest& request,
                                             const ClusterSecrets& secrets)
{
    const RequestOptions reading = optionsOf(request, ofReads);
    const RequestOptions writing = optionsOf(request, ofWrites);
    std::vector<BatchRequest> requests;
    requests.reserve(entries.size());
    for (BatchEntry& entry : entries) {
        if (entry.op == RequestTrace::Kind::Get) {
            requests.emplace_back(GetRequest{std::move(entry.key), reading});
            continue;
        }
        SiblingSet::Content content;
        if (entry.op == RequestTrace::Kind::Put)
            content = std::move(entry.value);
        PutRequest write{std::move(entry.key), std::move(content), {}, writing};
        write.contentType = std::move(entry.contentType);
        write.ttl = entry.ttl;
        write.endsAt = entry.endsAt;
        write.wantsOwnContext = !entry.overwrites; // even with return=siblings: a full answer leaves them out
        const WriteTerms terms{.context = entry.context,
                               .match = entry.ifMatch,
                               .noneMatch = entry.ifNoneMatch,
                               .idempotencyId = entry.idempotencyKey,
                               .overwrites = entry.overwrites,
                               .isDelete = !write.content};
        if (const Result<void> valid = applyTerms(terms, secrets, write); !valid)
            return std::unexpected(batchError(requests.size(), valid.error()));
        requests.emplace_back(std::move(write));
    }
    return requests;
}

void runBatch(const KeyPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    Result<std::vector<BatchEntry>> entries = parseBatchBody(request.http.body);
    if (!entries)
        return reply.fail(entries.error());
    auto requests = requestsOf(std::move(*entries), request, ports.keys.secrets());
    if (!requests)
        return reply.fail(requests.error());
    std::make_shared<BatchRun>(ports, reply, std::move(*requests), request)->start();
}

} // namespace

Routes batchRoutes(KeyService& keys, const TraceService& traces, const NodeNames& names)
{
    std::vector<ParameterRule> parameters = quorumParameters(ofReads, keys);
    for (const ParameterRule& rule : quorumParameters(ofWrites, keys))
        parameters.push_back(rule);
    parameters.push_back(flagParameter(parameter::sloppy));
    parameters.push_back(deadlineParameter(parameter::timeoutMs, maxRequestTimeout));
    parameters.push_back(wordParameter(parameter::returned, QLatin1StringView("siblings")));
    parameters.push_back(flagParameter(verb_word::newest));
    // Each entry is judged by itself, so a reader may send a batch of reads.
    return {{HttpMethod::Post, route::batch.data(), Permission::ReadKeys,
             handledBy(runBatch, KeyPorts{keys, traces, names}), parameters}};
}

} // namespace ringmaster
