// SPDX-License-Identifier: GPL-3.0-or-later
// WATCH, MULTI and EXEC. The connection queues the commands in between.
#include "nodecore/server/api/resp/shared.h"
#include "nodecore/server/api/resp/steps.h"
#include "nodecore/server/api/side_by_side.h"

#include <QPointer>
#include <QTimer>

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

void answerMulti(RespCall call)
{
    call.done(std::exchange(call.session.transaction.isOpen, true)
                  ? errorReply(call, u"MULTI calls can not be nested"_s)
                  : okReply());
}

void answerDiscard(RespCall call)
{
    if (!call.session.transaction.isOpen)
        return call.done(errorReply(call, u"DISCARD without MULTI"_s));
    call.session.transaction = {};
    call.done(okReply());
}

// The client's next GET may miss a write that is still spreading, and EXEC would then replace it unseen. So
// WATCH waits for a version that no later read falls behind.
struct WatchRead {
    ClientKeys keys;
    Key key;
    std::shared_ptr<RespTransaction::Watch> watch;
    QPointer<QObject> port;
    std::function<void(QByteArray)> done;
    QDeadlineTimer deadline{defaultRequestTimeout};

    void operator()() const
    {
        keys.get({.key = key, .options = {}, .asksAll = true},
                 [*this](const RequestResult<GetResponse>& read) {
                     if (!read)
                         return done(errorReply(read.error().error));
                     if (!read->isSettled && port && !deadline.hasExpired())
                         return QTimer::singleShot(1, port.data(), *this);
                     if (!read->isSettled)
                         return done(errorReply(Error{ErrorCode::DeadlinePassed,
                                                      u"The replicas of this key keep differing."_s}));
                     watch->dots = Cell::of({}, read->siblings).dots;
                     watch->renewal = read->siblings.lastRenewal();
                     done(okReply());
                 });
    }
};

// A client may have sent its transaction already. After a WATCH that fails, EXEC therefore does nothing.
void answerWatch(RespCall call)
{
    RespTransaction& transaction = call.session.transaction;
    if (transaction.isOpen)
        return call.done(errorReply(call, u"WATCH inside MULTI is not allowed"_s));
    const bool isFirst = !transaction.watch;
    if (isFirst)
        transaction.watch =
            std::make_shared<RespTransaction::Watch>(RespTransaction::Watch{call.words[1], {}});
    const auto watch = transaction.watch;
    if (watch->key.isEmpty()) // an earlier WATCH was refused
        watch->key = call.words[1];
    if (!std::ranges::all_of(std::span(call.words).subspan(1),
                             [&watch](const QByteArray& key) { return key == watch->key; })) {
        watch->dots.reset();
        return call.done(crossSlotReply());
    }
    const Result<Key> key = Key::fromBytes(watch->key);
    if (!key || !isFirst)
        return call.done(key ? okReply() : errorReply(key.error()));
    WatchRead{call.ports.keys, *key, watch, &call.shared->updates, std::move(call.done)}();
}

void answerUnwatch(RespCall call)
{
    call.session.transaction.watch.reset();
    call.done(okReply());
}

QByteArray execReply(const StepReplies& replies, RespVersion version)
{
    RespWriter reply(version);
    if (replies) {
        reply.array(replies->size());
        reply.raw(replies->join());
    } else {
        reply.nullArray();
    }
    return reply.take();
}

// A transaction with several keys. The commands of one key stay atomic, unless a command with several keys
// lies between them.
class KeyByKey : public std::enable_shared_from_this<KeyByKey> {
public:
    KeyByKey(const RespCall& call, std::vector<RespStep> steps)
        : m_session(call.session)
        , m_call{.ports = call.ports,
                 .session = m_session,
                 .words = {},
                 .done = call.done,
                 .mayHold = call.mayHold,
                 .shared = call.shared}
        , m_replies(std::ssize(steps))
    {
        QHash<QSet<QByteArray>, size_t> open;
        for (qsizetype place = 0; RespStep & step : steps) {
            const QSet<QByteArray> keys = keysOf({&step, 1});
            const size_t part = open.value(keys, m_parts.size());
            if (keys.size() > 1) {
                open.clear();
                m_atOnce = 1;
            } else {
                open.insert(keys, part);
            }
            m_parts.resize(std::max(m_parts.size(), part + 1));
            m_parts[part].steps.push_back(std::move(step));
            m_parts[part].places.append(place++);
        }
    }

    void run()
    {
        runSideBySide(m_parts.size(), m_atOnce, std::bind_front(&KeyByKey::runPart, shared_from_this()),
                      [self = shared_from_this()] {
                          self->m_call.done(execReply(self->m_replies, self->m_session.version));
                      });
    }

private:
    struct Part {
        std::vector<RespStep> steps;
        QList<qsizetype> places; // in the transaction
    };

    void runPart(size_t index, const std::function<void()>& finished)
    {
        Part& part = m_parts[index];
        const auto take = [self = shared_from_this(), &part,
                           finished](const RequestResult<StepReplies>& replies) {
            for (qsizetype i = 0; i < part.places.size(); ++i) {
                const QByteArray reply =
                    replies ? replies->value_or(QByteArrayList()).value(i) : errorReply(replies.error());
                self->m_uncounted += reply.size();
                self->m_replies[part.places[i]] = reply;
            }
            finished();
        };
        m_hasStopped = m_hasStopped || !m_call.mayHold(std::exchange(m_uncounted, 0));
        if (m_hasStopped)
            return take(std::unexpected(RequestFailure{
                .error = {ErrorCode::Unavailable, u"out of memory: this command was not carried out"_s},
                .quorum = {}}));
        if (keysOf(part.steps).size() <= 1)
            return runSteps(m_call, std::move(part.steps), {}, take);
        RespCall call = m_call;
        call.words = std::move(part.steps.front().words);
        call.done = [take](const QByteArray& reply) { take(QByteArrayList{reply}); };
        part.steps.front().spec->handle(std::move(call));
    }

    RespSession m_session; // a copy: the client may go
    RespCall m_call;
    std::vector<Part> m_parts;
    size_t m_atOnce = 64;
    QByteArrayList m_replies;
    qsizetype m_uncounted = 0;
    bool m_hasStopped = false;
};

void answerExec(RespCall call)
{
    if (!call.session.transaction.isOpen)
        return call.done(errorReply(call, u"EXEC without MULTI"_s));
    RespTransaction transaction = std::exchange(call.session.transaction, {});
    if (transaction.isSpoiled)
        return call.done("-EXECABORT Transaction discarded because of previous errors.\r\n");
    const auto watch = transaction.watch ? std::optional(*transaction.watch) : std::nullopt;
    if (watch && !watch->dots)
        return call.done(execReply({}, call.session.version));
    QSet<QByteArray> keys = keysOf(transaction.steps);
    if (watch)
        keys.insert(watch->key);
    if (keys.size() > 1 && watch)
        return call.done(crossSlotReply());
    if (keys.size() > 1 && !call.shared->splitsTransactions) {
        call.shared->notices.noteCrossSlot();
        return call.done(crossSlotReply(". See ringnode --redis-multi"));
    }
    if (keys.size() > 1)
        return std::make_shared<KeyByKey>(call, std::move(transaction.steps))->run();
    runSteps(call, std::move(transaction.steps), watch,
             [done = call.done, version = call.session.version](const RequestResult<StepReplies>& replies) {
                 done(replies ? execReply(*replies, version) : errorReply(replies.error()));
             });
}

} // namespace

std::vector<RespCommandSpec> respTransactionCommands()
{
    return {plainCommand("multi", 1, answerMulti), plainCommand("discard", 1, answerDiscard),
            plainCommand("exec", 1, answerExec).alone(),
            cellReader("watch", -2, nullptr).withManyKeys(answerWatch).alone(),
            keylessFunction("unwatch", 1, [](RespCell&, const RespWords&, RespWriter& to) {
                to.ok();
            }).answeredBy(answerUnwatch)};
}

} // namespace ringmaster
