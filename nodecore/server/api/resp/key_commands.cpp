// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/key_commands.h"

#include "nodecore/engine/node/request_bounds.h"
#include "nodecore/server/api/resp/cells/set_options.h"
#include "nodecore/server/api/resp/shared.h"
#include "nodecore/server/api/resp/steps.h"
#include "nodecore/server/api/side_by_side.h"
#include "nodecore/server/modify/shown_value.h"

#include <QDeadlineTimer>
#include <QHash>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr size_t readsAtOnce = 64;           // of one command
constexpr size_t writesAtOnce = 256;         // their answers bring no values
constexpr std::chrono::seconds mostTime{30}; // of one command with many keys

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
using RespResult = std::expected<T, RespError>;
using Value = std::optional<QByteArray>;

enum class Want {
    String,       // another type is an error
    StringOrNull, // another type counts as absent
    Type,         // the name of the value's type
};

// Returns what a client without contexts sees.
RespResult<Value> valueIn(const SiblingSet& siblings, RespSiblings policy, Want want)
{
    if (want != Want::Type && !siblings.hasStates()) {
        if (std::vector<Sibling> all = siblings.siblings(); all.size() == 1 && !all.front().tombstone)
            return std::move(all.front().value);
    }
    const std::optional<ShownValue> shown = shownValueOf(siblings);
    if (!shown)
        return Value();
    if (shown->valueCount > 1 && policy == RespSiblings::Refuse)
        return std::unexpected(RespError{QByteArrayLiteral("CONFLICT"),
                                         QStringLiteral("%1 versions; use RING.GET").arg(shown->valueCount)});
    if (want == Want::Type)
        return traitsOf(shown->type).redisType.toByteArray();
    if (!traitsOf(shown->type).hasItems())
        return Cell::of({}, siblings).value;
    if (want == Want::StringOrNull)
        return Value();
    return std::unexpected(RespError{QByteArrayLiteral("WRONGTYPE"), QString::fromLatin1(wrongTypeMessage)});
}

// done: takes a RespResult<Value>.
template <class Done>
void readValue(const RespPorts& ports, const QByteArray& name, RespSiblings policy, Want want, Done done)
{
    const Result<Key> key = Key::fromBytes(name);
    if (!key)
        return done(std::unexpected(respErrorOf(key.error())));
    ports.keys.get({*key, {}},
                   [policy, want, done = std::move(done)](const RequestResult<GetResponse>& result) mutable {
                       done(result ? valueIn(result->siblings, policy, want)
                                   : std::unexpected(respErrorOf(result.error().error)));
                   });
}

using Written = std::function<void(RequestResult<PutResponse>)>;

void writeValue(const RespPorts& ports, const QByteArray& name, SiblingSet::Content content,
                Precondition precondition, Ttl ttl, Written done)
{
    const Result<Key> key = Key::fromBytes(name);
    if (!key)
        return done(std::unexpected(RequestFailure{key.error(), {}, false}));
    PutRequest request{*key, std::move(content), {}, {}};
    request.precondition = precondition;
    request.replacesAll = true;
    request.needsMajority = request.content && precondition != Precondition::None; // DEL's only counts
    request.ttl = ttl;
    request.needsNoValue = true;
    ports.keys.put(std::move(request), std::move(done));
}

bool isRefused(const RequestResult<PutResponse>& result)
{
    return !result && result.error().error.code == ErrorCode::PreconditionFailed;
}

void writeFailure(RespWriter& to, const RequestFailure& failure)
{
    writeError(to, respErrorOf(failure));
}

// ---- reading --------------------------------------------------------------------------------------------

struct Reads {
    std::vector<RespResult<Value>> values;
    RespWriter reply;
    RespDone done;
    Allowance allowance;
    std::shared_ptr<RespLookups> lookups;
    qsizetype bytes = 0; // of the values
};

void readOne(const std::shared_ptr<Reads>& reads, const RespPorts& ports, size_t i, const QByteArray& name,
             RespSiblings policy, Want want, std::function<void()> finished)
{
    if (reads->bytes > maxReplyOfCommand) {
        reads->values[i] = std::unexpected(RespError{
            .message = QStringLiteral("the values are larger than %1 MiB together: read fewer keys at "
                                      "once")
                           .arg(maxReplyOfCommand / (1024 * 1024))});
        return finished();
    }
    if (!reads->allowance.goesOn()) {
        reads->values[i] = std::unexpected(respErrorOf(Allowance::whyStopped()));
        return finished();
    }
    readValue(ports, name, policy, want, [reads, i, finished = std::move(finished)](RespResult<Value> value) {
        if (value)
            reads->lookups->count(value->has_value());
        if (value && *value && !reads->allowance.goesOn((*value)->size()))
            value = std::unexpected(respErrorOf(Allowance::whyStopped()));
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
                                                     .allowance = Allowance(call),
                                                     .lookups = call.shared->lookups});
    runSideBySide(
        count, readsAtOnce,
        [reads, ports = call.ports, words = std::move(call.words), policy,
         want](size_t i, std::function<void()> finished) {
            readOne(reads, ports, i, words[i + 1], policy, want, std::move(finished));
        },
        [reads, write] {
            write(*reads);
            reads->done(reads->reply.take());
        });
}

// ---- several keys ---------------------------------------------------------------------------------------

struct Writes {
    qint64 written = 0;
    qint64 failed = 0;
    RespError firstError = {};
    bool mayHaveWritten = false;
    RespWriter reply;
    RespDone done;
    Allowance allowance;

    void count(const RequestResult<PutResponse>& result)
    {
        mayHaveWritten = mayHaveWritten || result || result.error().mayExist;
        if (result)
            ++written;
        else if (!isRefused(result) && failed++ == 0)
            firstError = respErrorOf(result.error().error);
    }
};

// Writes all keys of the command, each with the value that follows it, or deletes them all.
void writeAll(RespCall call, bool hasValues, void (*succeed)(Writes& writes))
{
    const size_t step = hasValues ? 2 : 1;
    QHash<QByteArray, size_t> lastPlaces; // the last value of a key wins
    // The keys are written one by one, so what is sure to fail is refused first.
    for (size_t at = 1; at < call.words.size(); at += step) {
        const Result<Key> key = Key::fromBytes(call.words[at]);
        const std::optional<Error> why =
            key ? beyondBounds({*key, hasValues ? call.words[at + 1] : QByteArray(), {}, {}},
                               call.ports.node.config().maxValueBytes)
                : key.error();
        if (why)
            return call.done(errorReply(RequestFailure{.error = *why, .quorum = {}}));
        lastPlaces.insert(call.words[at], at);
    }
    QList<size_t> places = lastPlaces.values();
    std::ranges::sort(places);
    const auto writes = std::make_shared<Writes>(
        Writes{.reply = call.writer(), .done = std::move(call.done), .allowance = Allowance(call)});
    runSideBySide(
        static_cast<size_t>(places.size()), writesAtOnce,
        [writes, step, places, ports = call.ports,
         words = std::move(call.words)](size_t i, std::function<void()> finished) {
            if (!writes->allowance.goesOn()) {
                writes->count(std::unexpected(RequestFailure{Allowance::whyStopped(), {}, false}));
                return finished();
            }
            const size_t at = places[static_cast<qsizetype>(i)];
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
                writes->reply.error(writes->mayHaveWritten ? inDoubtWord
                                                           : QByteArrayView(writes->firstError.word),
                                    QStringLiteral("%1 of the keys failed, %2 did not: %3")
                                        .arg(writes->failed)
                                        .arg(writes->written)
                                        .arg(writes->firstError.message));
            writes->done(writes->reply.take());
        });
}

} // namespace

void answerGet(RespCall call)
{
    readValue(call.ports, call.words[1], call.session.siblings, Want::String,
              [reply = call.writer(), lookups = call.shared->lookups,
               done = std::move(call.done)](const RespResult<Value>& value) mutable {
                  if (value)
                      lookups->count(value->has_value());
                  value ? reply.stringOrNull(*value) : writeError(reply, value.error());
                  done(reply.take());
              });
}

// A key that cannot be read is an error in its place.
void answerMget(RespCall call)
{
    const RespSiblings policy = call.session.siblings;
    readAll(std::move(call), policy, Want::StringOrNull, [](Reads& reads) {
        reads.reply.array(static_cast<qsizetype>(reads.values.size()));
        for (const RespResult<Value>& value : reads.values)
            value ? reads.reply.stringOrNull(*value) : writeError(reads.reply, value.error());
    });
}

void answerExists(RespCall call)
{
    readAll(std::move(call), RespSiblings::Newest, Want::Type, [](Reads& reads) {
        const auto failed = std::find_if(reads.values.begin(), reads.values.end(),
                                         [](const RespResult<Value>& value) { return !value.has_value(); });
        if (failed != reads.values.end())
            return writeError(reads.reply, failed->error());
        reads.reply.number(std::count_if(reads.values.begin(), reads.values.end(),
                                         [](const RespResult<Value>& value) { return value->has_value(); }));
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

// Also SETEX and PSETEX.
void answerSet(RespCall call)
{
    RespWriter reply = call.writer();
    const std::optional<SetOptions> options = setOptionsIn(call.words, reply);
    if (!options)
        return call.done(reply.take());
    if (options->returnsOld || options->keepsTtl || options->timeKind.isAbsolute)
        return answerOnCell(std::move(call));
    const auto fromNow = options->timeAt == 0
                             ? Cell::Expiry()
                             : expiryIn(call.words, options->timeAt, options->timeKind, 0, reply);
    if (!fromNow)
        return call.done(reply.take());
    if (Ttl(fromNow->atMs) == maxTtl) // only with the clock does it show whether Redis takes so long a time
        return answerOnCell(std::move(call));
    writeValue(call.ports, call.words[1], call.words[options->valueAt], options->precondition,
               Ttl(fromNow->atMs),
               [reply, done = std::move(call.done)](const RequestResult<PutResponse>& result) mutable {
                   if (result)
                       reply.ok();
                   else if (isRefused(result))
                       reply.null();
                   else
                       writeFailure(reply, result.error());
                   done(reply.take());
               });
}

} // namespace ringmaster
