// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that read and write keys.
#include "nodecore/engine/version/read_view.h"
#include "nodecore/server/api/dialects/single_value.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/side_by_side.h"

#include <QDeadlineTimer>
#include <QSet>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr size_t keysAtOnce = 64;                    // of one command
constexpr qsizetype maxReadBytes = 64 * 1024 * 1024; // of one command
constexpr int mostAttempts = 16;                     // of SET ... GET, while others write the same key
constexpr std::chrono::seconds mostTime{30};         // of one command with many keys

// Decides whether a command with many keys goes on. Once it has stopped, it stays stopped.
class Allowance {
public:
    explicit Allowance(const RespCall& call)
        : m_mayHold(call.mayHold)
    {}

    // bytes: what the command has come to hold since the last call.
    bool goesOn(qsizetype bytes = 0)
    {
        m_hasStopped = m_hasStopped || m_deadline.hasExpired() || !m_mayHold(bytes);
        return !m_hasStopped;
    }
    static Error whyStopped()
    {
        return {ErrorCode::Unavailable, QStringLiteral("out of time or memory: use fewer keys at once")};
    }

private:
    std::function<bool(qsizetype)> m_mayHold;
    QDeadlineTimer m_deadline{mostTime};
    bool m_hasStopped = false;
};

template <class T>
using RespResult = tl::expected<T, RespError>;
using Value = std::optional<QByteArray>;

// Returns the value that a client without contexts sees.
RespResult<Value> valueIn(const SiblingSet& siblings, RespSiblings policy)
{
    std::vector<Sibling> all = siblings.siblings();
    if (all.size() == 1 && !all.front().tombstone)
        return std::move(all.front().value);
    const auto values =
        std::count_if(all.begin(), all.end(), [](const Sibling& each) { return !each.tombstone; });
    if (values > 1 && policy == RespSiblings::Refuse)
        return tl::make_unexpected(RespError{QByteArrayLiteral("CONFLICT"),
                                             QStringLiteral("%1 versions; use RING.GET").arg(values)});
    const std::optional<Sibling> latest = latestValue(siblings);
    return latest ? Value(latest->value) : std::nullopt;
}

// done: takes a RespResult<Value>.
template <class Done>
void readValue(const RespPorts& ports, const QByteArray& name, RespSiblings policy, Done done)
{
    const Result<Key> key = Key::fromBytes(name);
    if (!key)
        return done(tl::make_unexpected(respErrorOf(key.error())));
    ports.keys.get({*key, {}},
                   [policy, done = std::move(done)](const RequestResult<GetResponse>& result) mutable {
                       done(result ? valueIn(result->siblings, policy)
                                   : tl::make_unexpected(respErrorOf(result.error().error)));
                   });
}

using Written = std::function<void(RequestResult<PutResponse>)>;

void writeValue(const RespPorts& ports, const QByteArray& name, SiblingSet::Content content,
                Precondition precondition, Ttl ttl, Written done)
{
    const Result<Key> key = Key::fromBytes(name);
    if (!key)
        return done(tl::make_unexpected(RequestFailure{key.error(), {}, false}));
    PutRequest request{*key, std::move(content), {}, {}};
    request.precondition = precondition;
    request.replacesAll = true;
    request.ttl = ttl;
    request.wantsSiblings = false;
    ports.keys.put(std::move(request), std::move(done));
}

bool isRefused(const RequestResult<PutResponse>& result)
{
    return !result && result.error().error.code == ErrorCode::PreconditionFailed;
}

void writeFailure(RespWriter& to, const RequestFailure& failure)
{
    writeError(to, respErrorOf(failure.error));
}

void writeValueOrNull(RespWriter& to, const Value& value)
{
    value ? to.string(*value) : to.null();
}

// ---- reading --------------------------------------------------------------------------------------------

void answerGet(RespCall call)
{
    readValue(call.ports, call.words[1], call.session.siblings,
              [reply = call.writer(), done = std::move(call.done)](const RespResult<Value>& value) mutable {
                  value ? writeValueOrNull(reply, *value) : writeError(reply, value.error());
                  done(reply.take());
              });
}

void answerStrlen(RespCall call)
{
    readValue(call.ports, call.words[1], call.session.siblings,
              [reply = call.writer(), done = std::move(call.done)](const RespResult<Value>& value) mutable {
                  value ? reply.number(value->value_or(QByteArray()).size())
                        : writeError(reply, value.error());
                  done(reply.take());
              });
}

// Returns the time left of the value that valueIn() returns; noTtl if there is none.
Ttl timeLeftIn(const SiblingSet& siblings)
{
    const std::optional<Sibling> latest = latestValue(siblings);
    return latest ? timeLeft(*latest, siblings) : noTtl;
}

// TTL and PTTL.
template <class Unit>
void answerTtl(RespCall call)
{
    constexpr int noKey = -2;
    constexpr int noExpiry = -1;
    const Result<Key> key = Key::fromBytes(call.words[1]);
    if (!key)
        return call.done(errorReply(call, key.error().message));
    call.ports.keys.get(
        {*key, {}}, [policy = call.session.siblings, reply = call.writer(),
                     done = std::move(call.done)](const RequestResult<GetResponse>& read) mutable {
            const RespResult<Value> value =
                read ? valueIn(read->siblings, policy) : tl::make_unexpected(respErrorOf(read.error().error));
            if (!value)
                writeError(reply, value.error());
            else if (const Ttl left = timeLeftIn(read->siblings); left != noTtl)
                reply.number(std::chrono::ceil<Unit>(left).count());
            else
                reply.number(*value ? noExpiry : noKey);
            done(reply.take());
        });
}

struct Reads {
    std::vector<RespResult<Value>> values;
    RespWriter reply;
    RespDone done;
    Allowance allowance;
    qsizetype bytes = 0; // of the values
};

enum class Want { Values, Existence };

void readOne(const std::shared_ptr<Reads>& reads, const RespPorts& ports, size_t i, const QByteArray& name,
             RespSiblings policy, Want want, std::function<void()> finished)
{
    if (reads->bytes > maxReadBytes) {
        reads->values[i] = tl::make_unexpected(RespError{
            .message = QStringLiteral("the values are larger than %1 MiB together: read fewer keys at "
                                      "once")
                           .arg(maxReadBytes / (1024 * 1024))});
        return finished();
    }
    if (!reads->allowance.goesOn()) {
        reads->values[i] = tl::make_unexpected(respErrorOf(Allowance::whyStopped()));
        return finished();
    }
    readValue(ports, name, policy, [reads, i, want, finished = std::move(finished)](RespResult<Value> value) {
        if (want == Want::Existence && value && *value)
            **value = QByteArray();
        if (value && *value && !reads->allowance.goesOn((*value)->size()))
            value = tl::make_unexpected(respErrorOf(Allowance::whyStopped()));
        if (value && *value)
            reads->bytes += (*value)->size();
        reads->values[i] = std::move(value);
        finished();
    });
}

// Reads all keys of the command, then calls `write`, which writes the reply.
void readAll(RespCall call, RespSiblings policy, Want want, void (*write)(Reads& reads))
{
    const size_t count = call.words.size() - 1;
    const auto reads = std::make_shared<Reads>(Reads{.values = std::vector<RespResult<Value>>(count),
                                                     .reply = call.writer(),
                                                     .done = std::move(call.done),
                                                     .allowance = Allowance(call)});
    runSideBySide(
        count, keysAtOnce,
        [reads, ports = call.ports, words = std::move(call.words), policy,
         want](size_t i, std::function<void()> finished) {
            readOne(reads, ports, i, words[i + 1], policy, want, std::move(finished));
        },
        [reads, write] {
            write(*reads);
            reads->done(reads->reply.take());
        });
}

// A key that cannot be read is an error in its place.
void answerMget(RespCall call)
{
    const RespSiblings policy = call.session.siblings;
    readAll(std::move(call), policy, Want::Values, [](Reads& reads) {
        reads.reply.array(static_cast<qsizetype>(reads.values.size()));
        for (const RespResult<Value>& value : reads.values)
            value ? writeValueOrNull(reads.reply, *value) : writeError(reads.reply, value.error());
    });
}

void answerExists(RespCall call)
{
    readAll(std::move(call), RespSiblings::Newest, Want::Existence, [](Reads& reads) {
        const auto failed = std::find_if(reads.values.begin(), reads.values.end(),
                                         [](const RespResult<Value>& value) { return !value.has_value(); });
        if (failed != reads.values.end())
            return writeError(reads.reply, failed->error());
        reads.reply.number(std::count_if(reads.values.begin(), reads.values.end(),
                                         [](const RespResult<Value>& value) { return value->has_value(); }));
    });
}

// ---- SET ------------------------------------------------------------------------------------------------

struct SetOptions {
    Precondition precondition = Precondition::None;
    bool returnsOld = false;
    Ttl ttl = noTtl;
    bool keepsTtl = false;
};

Result<Ttl> ttlFrom(const QByteArray& word, Ttl unit)
{
    const qint64 count = word.toLongLong();
    if (count >= 1 && count <= maxTtl / unit)
        return count * unit;
    return failure(ErrorCode::Malformed,
                   QStringLiteral("invalid expire time: use a whole number from 1 to %1").arg(maxTtl / unit));
}

Result<SetOptions> setOptionsIn(const std::vector<QByteArray>& words)
{
    SetOptions options;
    for (size_t i = 3; i < words.size(); ++i) {
        const QByteArray word = words[i].toUpper();
        const bool isCondition = word == "NX" || word == "XX";
        const bool hasTtl = options.ttl != noTtl || options.keepsTtl;
        if (isCondition && options.precondition == Precondition::None) {
            options.precondition = word == "NX" ? Precondition::Absent : Precondition::Present;
        } else if (word == "GET" && !options.returnsOld) {
            options.returnsOld = true;
        } else if (word == "KEEPTTL" && !hasTtl) {
            options.keepsTtl = true;
        } else if ((word == "EX" || word == "PX") && !hasTtl && i + 1 < words.size()) {
            const Result<Ttl> ttl = ttlFrom(words[++i], Ttl(word == "EX" ? 1000 : 1));
            if (!ttl)
                return tl::make_unexpected(ttl.error());
            options.ttl = *ttl;
        } else if (word == "EXAT" || word == "PXAT") {
            return failure(
                ErrorCode::Malformed,
                QStringLiteral("the nodes share no clock: use EX or PX instead of %1. Nothing was written")
                    .arg(QString::fromLatin1(word)));
        } else {
            return failure(ErrorCode::Malformed, QStringLiteral("syntax error"));
        }
    }
    return options;
}

// SET with GET or KEEPTTL: replaces exactly the value that it has read, so it reads and writes again if
// another write came in between.
void exchangeValue(RespCall call, SetOptions options, int attempt)
{
    const Result<Key> key = Key::fromBytes(call.words[1]);
    if (!key)
        return call.done(errorReply(call, key.error().message));
    struct Exchange {
        RespPorts ports;
        std::vector<QByteArray> words;
        RespDone done;
        RespWriter reply;
        RespSession session; // a copy: the client may have gone
    };
    const auto self = std::make_shared<Exchange>(
        Exchange{call.ports, std::move(call.words), std::move(call.done), call.writer(), call.session});
    self->ports.keys.get(
        {*key, {}}, [self, key = *key, options, attempt](const RequestResult<GetResponse>& read) {
            const RespResult<Value> old = read ? valueIn(read->siblings, self->session.siblings)
                                               : tl::make_unexpected(respErrorOf(read.error().error));
            if (!old) {
                writeError(self->reply, old.error());
                return self->done(self->reply.take());
            }
            if ((options.precondition == Precondition::Absent && *old) ||
                (options.precondition == Precondition::Present && !*old)) {
                writeValueOrNull(self->reply, options.returnsOld ? *old : std::nullopt);
                return self->done(self->reply.take());
            }
            PutRequest write{key, self->words[2], readView(read->siblings).context, {}};
            write.precondition = *old ? Precondition::Unchanged : Precondition::Absent;
            if (*old && self->ports.keys.tokens().namesExpiry)
                write.contextExpiry = firstExpiry(read->siblings, write.context);
            write.ttl = options.keepsTtl ? timeLeftIn(read->siblings) : options.ttl;
            self->ports.keys.put(std::move(write), [self, options, attempt,
                                                    old = *old](const RequestResult<PutResponse>& result) {
                if (isRefused(result) && attempt < mostAttempts)
                    return exchangeValue({self->ports, self->session, self->words, self->done}, options,
                                         attempt + 1);
                if (!result)
                    writeFailure(self->reply, result.error());
                else
                    options.returnsOld ? writeValueOrNull(self->reply, old) : self->reply.ok();
                self->done(self->reply.take());
            });
        });
}

void answerSet(RespCall call)
{
    const Result<SetOptions> options = setOptionsIn(call.words);
    if (!options)
        return call.done(errorReply(call, options.error().message));
    if (options->returnsOld || options->keepsTtl)
        return exchangeValue(std::move(call), *options, 1);
    writeValue(call.ports, call.words[1], call.words[2], options->precondition, options->ttl,
               [reply = call.writer(),
                done = std::move(call.done)](const RequestResult<PutResponse>& result) mutable {
                   if (result)
                       reply.ok();
                   else if (isRefused(result))
                       reply.null();
                   else
                       writeFailure(reply, result.error());
                   done(reply.take());
               });
}

// SETEX key seconds value, and PSETEX key milliseconds value.
void answerSetex(RespCall call)
{
    const QByteArray unit = call.words[0].toUpper() == "SETEX" ? "EX" : "PX";
    call.words = {"SET", call.words[1], call.words[3], unit, call.words[2]};
    answerSet(std::move(call));
}

// ---- several keys ---------------------------------------------------------------------------------------

struct Writes {
    qint64 written = 0;
    qint64 failed = 0;
    RespError firstError = {};
    RespWriter reply;
    RespDone done;
    Allowance allowance;

    void count(const RequestResult<PutResponse>& result)
    {
        if (result)
            ++written;
        else if (!isRefused(result) && failed++ == 0)
            firstError = respErrorOf(result.error().error);
    }
};

// Writes all keys of the command, each with the value that follows it, or deletes them all.
void writeAll(RespCall call, bool hasValues, void (*succeed)(Writes& writes))
{
    const auto writes = std::make_shared<Writes>(
        Writes{.reply = call.writer(), .done = std::move(call.done), .allowance = Allowance(call)});
    const size_t step = hasValues ? 2 : 1;
    const size_t count = (call.words.size() - 1) / step;
    QSet<QByteArray> keys;
    for (size_t i = 1; i < call.words.size(); i += step)
        keys.insert(call.words[i]);
    const bool isEachKeyOnce = static_cast<size_t>(keys.size()) == count;
    runSideBySide(
        count, isEachKeyOnce ? keysAtOnce : 1, // the last value of a key must win
        [writes, step, ports = call.ports, words = std::move(call.words)](size_t i,
                                                                          std::function<void()> finished) {
            if (!writes->allowance.goesOn()) {
                writes->count(tl::make_unexpected(RequestFailure{Allowance::whyStopped(), {}, false}));
                return finished();
            }
            const size_t at = 1 + i * step;
            writeValue(ports, words[at], step == 2 ? SiblingSet::Content(words[at + 1]) : std::nullopt,
                       step == 2 ? Precondition::None : Precondition::Present, noTtl,
                       [writes, finished = std::move(finished)](const RequestResult<PutResponse>& result) {
                           writes->count(result);
                           finished();
                       });
        },
        [writes, succeed] {
            if (writes->failed == 0)
                succeed(*writes);
            else
                writes->reply.error(writes->firstError.word,
                                    QStringLiteral("%1 of the keys failed, %2 did not: %3")
                                        .arg(writes->failed)
                                        .arg(writes->written)
                                        .arg(writes->firstError.message));
            writes->done(writes->reply.take());
        });
}

void answerDel(RespCall call)
{
    writeAll(std::move(call), false, [](Writes& writes) { writes.reply.number(writes.written); });
}

void answerMset(RespCall call)
{
    if (call.words.size() % 2 == 0)
        return call.done(errorReply(call, QStringLiteral("wrong number of arguments for 'mset' command")));
    writeAll(std::move(call), true, [](Writes& writes) { writes.reply.ok(); });
}

} // namespace

std::vector<RespCommandSpec> respKeyCommands()
{
    return {
        {"get", 2, false, 1, 1, 1, answerGet},
        {"set", -3, true, 1, 1, 1, answerSet},
        {"strlen", 2, false, 1, 1, 1, answerStrlen},
        {"del", -2, true, 1, -1, 1, answerDel},
        {"exists", -2, false, 1, -1, 1, answerExists},
        {"mget", -2, false, 1, -1, 1, answerMget},
        {"mset", -3, true, 1, -1, 2, answerMset},
        {"setex", 4, true, 1, 1, 1, answerSetex},
        {"psetex", 4, true, 1, 1, 1, answerSetex},
        {"ttl", 2, false, 1, 1, 1, answerTtl<std::chrono::seconds>},
        {"pttl", 2, false, 1, 1, 1, answerTtl<std::chrono::milliseconds>},
    };
}

} // namespace ringmaster
