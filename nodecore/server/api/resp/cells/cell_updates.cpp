// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/cells/cell_updates.h"

#include "nodecore/server/api/resp/cells/cell_write.h"

#include <QElapsedTimer>
#include <QPointer>

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr size_t updatesPerRound = 128;
constexpr int scriptThreads = 2;
// A round leaves further updates to the next one after this time.
constexpr qint64 roundMs = 10;

// The audit log names the client of each write, so audited clients share none.
bool sharesWrite(const CellUpdate& update)
{
    return !update.options && !update.writesAlone && !update.keys.isAudited();
}

RequestOptions writeOptionsOf(const CellUpdate& update)
{
    RequestOptions options = update.options.value_or(RequestOptions());
    if (update.options)
        options.timeout = std::chrono::milliseconds(std::max<qint64>(update.deadline.remainingTime(), 1));
    return options;
}

RequestOptions readOptionsOf(const CellUpdate& update)
{
    const RequestOptions write = writeOptionsOf(update);
    return {.sloppy = write.sloppy, .timeout = write.timeout, .correlation = write.correlation};
}

// True if one update of a shared write may have caused the failure, such as by making a set too large.
bool isAboutContent(const RequestFailure& why)
{
    return !why.mayExist && (why.error.code == ErrorCode::TooLarge || why.error.code == ErrorCode::Conflict);
}

void refuseUpdate(const CellUpdate& update, const Error& why)
{
    update.done(tl::make_unexpected(RequestFailure{.error = why, .quorum = {}}));
}

} // namespace

CellUpdates::CellUpdates(qsizetype maxValueBytes, RespNotices* notices)
    : m_maxValueBytes(maxValueBytes)
    , m_notices(notices)
{
    m_scriptThreads.setMaxThreadCount(scriptThreads);
}

CellUpdates::~CellUpdates()
{
    m_scriptThreads.clear();
}

void CellUpdates::run(CellUpdate update)
{
    const std::optional<Key> key = update.key;
    if (!key)
        return compute(std::make_shared<Round>(Round{{}, {std::move(update)}}), {});
    if (!update.isWrite)
        return read(std::make_shared<Round>(Round{key, {std::move(update)}}));
    // Another client may make the shared write.
    if (const std::optional<Error> refusal = update.keys.refusalOf(key->bytes(), UserRole::Writer))
        return refuseUpdate(update, *refusal);
    const bool isRunning = m_waiting.contains(*key);
    m_waiting[*key].push_back(std::move(update));
    if (!isRunning)
        beginNext(*key);
}

void CellUpdates::beginNext(const Key& key)
{
    std::deque<CellUpdate>& waiting = m_waiting[key];
    const auto round = std::make_shared<Round>(Round{.key = key, .updates = {}, .isQueued = true});
    do {
        round->updates.push_back(std::move(waiting.front()));
        waiting.pop_front();
    } while (!waiting.empty() && round->updates.size() < updatesPerRound &&
             sharesWrite(round->updates.front()) && sharesWrite(waiting.front()));
    read(round);
}

void CellUpdates::read(const RoundPtr& round)
{
    const CellUpdate& first = round->updates.front();
    first.keys.get({.key = round->key.value_or(Key::placeholder()),
                    .options = readOptionsOf(first),
                    .decidesWrite = first.isWrite},
                   [self = QPointer(this), round](const RequestResult<GetResponse>& found) {
                       if (self && found)
                           self->compute(round, found->siblings);
                       else if (self)
                           self->fail(round, found.error());
                   });
}

void CellUpdates::compute(const RoundPtr& round, const SiblingSet& siblings)
{
    const std::optional<Key> key = round->key;
    round->cell = Cell::of(key ? key->bytes() : QByteArray(), siblings, m_maxValueBytes);
    round->results.clear();
    constexpr qsizetype manyItems = 2000; // each step of a transaction may pass all of them
    const bool isLarge = round->cell.items && round->cell.items->size() > manyItems;
    const auto slow =
        isLarge ? round->updates.begin() : std::ranges::find_if(round->updates, &CellUpdate::isLong);
    if (slow == round->updates.end()) {
        apply(*round);
        return write(round);
    }
    std::deque<RoundPtr>& rounds = m_longRounds[slow->connection];
    rounds.push_back(round);
    if (rounds.size() == 1)
        applyOnThread(slow->connection);
}

void CellUpdates::apply(Round& round)
{
    QElapsedTimer clock;
    clock.start();
    for (const CellUpdate& update : round.updates) {
        Result<void>& result = round.results.emplace_back();
        if (update.deadline.hasExpired())
            result =
                failure(ErrorCode::DeadlinePassed,
                        u"Other commands or scripts were in the way for too long. Nothing was written."_s);
        else
            update.function(round.cell);
        if (clock.hasExpired(roundMs))
            break;
    }
}

void CellUpdates::applyOnThread(quint64 connection)
{
    const auto applied = [this, connection] {
        std::deque<RoundPtr>& rounds = m_longRounds[connection];
        const RoundPtr round = std::move(rounds.front());
        rounds.pop_front();
        if (rounds.empty())
            m_longRounds.remove(connection);
        else
            applyOnThread(connection);
        write(round);
    };
    m_scriptThreads.start([this, applied, round = m_longRounds[connection].front().get()] {
        apply(*round);
        QMetaObject::invokeMethod(this, applied, Qt::QueuedConnection);
    });
}

void CellUpdates::write(const RoundPtr& round)
{
    const std::optional<Key> key = round->key;
    if (!key)
        return finish(round);
    putBack(*round, round->results.size());
    const Cell& cell = round->cell;
    const ClientKeys& keys = round->updates.front().keys;
    if (m_notices && cell.needsAgreement && !keys.isStrict(*key))
        m_notices->noteOrdinaryLock(cell.key);
    if (!cell.isChanged)
        return finish(round);
    PutRequest request = writeOfCell(*key, cell, keys.tokens());
    request.options = writeOptionsOf(round->updates.front());
    keys.put(std::move(request), [self = QPointer(this), round](const RequestResult<PutResponse>& written) {
        if (!self)
            return;
        if (written)
            return self->finish(round, written);
        if (const std::optional<SiblingSet> present = written.error().present)
            self->repeat(round, *present);
        else if (round->updates.size() > 1 && isAboutContent(written.error()))
            self->separate(round);
        else
            self->fail(round, written.error());
    });
}

void CellUpdates::repeat(const RoundPtr& round, const SiblingSet& present)
{
    const std::optional<Key> key = round->key;
    if (key && !std::exchange(round->hasTurn, true))
        return round->updates.front().keys.askForTurn(*key, [self = QPointer(this), round] {
            if (self)
                self->read(round);
        });
    QMetaObject::invokeMethod(
        this, [this, round, present] { compute(round, present); }, Qt::QueuedConnection);
}

void CellUpdates::separate(const RoundPtr& round)
{
    for (CellUpdate& update : round->updates)
        update.writesAlone = true;
    putBack(*round, 1);
    read(round);
}

void CellUpdates::putBack(Round& round, size_t kept)
{
    for (; round.updates.size() > kept; round.updates.pop_back())
        m_waiting[*round.key].push_front(std::move(round.updates.back()));
}

void CellUpdates::fail(const RoundPtr& round, const RequestFailure& why)
{
    round->results.assign(round->updates.size(), Result<void>());
    finish(round, tl::make_unexpected(why));
}

void CellUpdates::finish(const RoundPtr& round, const RequestResult<PutResponse>& written)
{
    if (const std::optional<Key> key = round->key; key && round->isQueued) {
        if (round->hasTurn)
            round->updates.front().keys.endTurn(*key);
        if (m_waiting[*key].empty())
            m_waiting.remove(*key);
        else
            QMetaObject::invokeMethod(
                this, [this, next = *key] { beginNext(next); }, Qt::QueuedConnection);
    }
    for (size_t i = 0; i < round->updates.size(); ++i) {
        if (round->results[i])
            round->updates[i].done(written);
        else
            refuseUpdate(round->updates[i], round->results[i].error());
    }
}

} // namespace ringmaster
