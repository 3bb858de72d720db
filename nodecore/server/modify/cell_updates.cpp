// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/modify/cell_updates.h"

#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/read_view.h"
#include "nodecore/io/stream/client_port.h"
#include "nodecore/server/modify/shown_value.h"

#include <QElapsedTimer>
#include <QPointer>
#include <QSet>

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr size_t updatesPerRound = 128;
constexpr int threadsOfLongUpdates = 2;
// A round leaves further updates to the next one after this time.
constexpr qint64 roundMs = 10;

// A value of this size is decoded and changed beside the engine's thread.
constexpr qsizetype largeStateBytes = qsizetype{48} * 1024;

// The audit log names the client of each request, so audited clients share none. No read waits for a long
// one.
bool sharesRound(const CellUpdate& update)
{
    return !update.options && !update.writesAlone && !update.keys.isAudited() &&
           (update.isWrite || !update.isLong);
}

// Its client reads and writes the key for all.
const CellUpdate& leaderOf(const std::vector<CellUpdate>& updates)
{
    const auto write = std::ranges::find_if(updates, &CellUpdate::isWrite);
    return write != updates.end() ? *write : updates.front();
}

bool hasLargeState(const SiblingSet& siblings)
{
    const auto isLarge = [](const Sibling& version) { return version.value.size() >= largeStateBytes; };
    return siblings.hasStates() && std::ranges::any_of(siblings.allSiblings(), isLarge);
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

// True if some updates of a failed write may succeed by themselves: its reads, or all but the one that has
// made a set too large, or those that need no majority.
bool maySomeSucceed(const std::vector<CellUpdate>& updates, const Cell& cell, const RequestFailure& why)
{
    const bool isAboutContent =
        why.error.code == ErrorCode::TooLarge || why.error.code == ErrorCode::Conflict;
    return updates.size() > 1 && !why.mayExist &&
           (isAboutContent || cell.needsMajority || !std::ranges::all_of(updates, &CellUpdate::isWrite));
}

void refuseUpdate(const CellUpdate& update, const Error& why)
{
    update.done(std::unexpected(RequestFailure{.error = why, .quorum = {}}));
}

void requireUnchanged(PutRequest& write, const SiblingSet& read)
{
    write.precondition = read.hasValue() ? Precondition::Unchanged : Precondition::Absent;
    // The general way gives the same, but builds the JSON of a set or a map twice.
    const std::optional<ShownValue> merging = crdt::soleTypeOf(read) ? shownValueOf(read) : std::nullopt;
    if (merging && read.context().entries().size() < mostContextEntries) {
        write.context = read.context();
        write.contextExpiry = expiryOf(merging->version);
    } else {
        write.context = contextOfAll(read);
        write.contextExpiry = firstExpiry(read, write.context);
    }
}

crdt::Update::Scope scopeOfItems(const Cell& cell)
{
    using enum crdt::Update::Scope;
    if (cell.items->isNew() && !std::ranges::all_of(cell.read.allSiblings(), &Sibling::tombstone))
        return Whole;
    return cell.isExpiryChanged ? ItemsAndTtl : Items;
}

std::vector<Dot> valuesOfOtherTypes(const SiblingSet& read, crdt::Type type)
{
    std::vector<Dot> others;
    for (const Sibling& version : read.allSiblings()) {
        const std::optional<crdt::Label> label = crdt::labelIn(version.metadata);
        if (!version.tombstone && (!label || label->type != type))
            others.push_back(version.dot);
    }
    return others;
}

// Turns a changed cell into a write. The write has the condition that the key is as it was read, and default
// options.
PutRequest writeOfCell(const Key& key, const Cell& cell)
{
    PutRequest write{
        .key = key, .content = cell.value, .context = {}, .options = {}, .contentType = cell.contentType};
    requireUnchanged(write, cell.read);
    write.needsMajority = cell.needsMajority;
    if (!cell.items) {
        write.replacesAll = true;
        write.renews = cell.version;
        write.seenRenewal = cell.read.lastRenewal();
        write.keepsExpiry = cell.keepsExpiry;
    }
    if (const std::optional<Cell::Expiry> expiry = cell.expiry) {
        write.ttl = Ttl(expiry->atMs - cell.nowMs);
        if (!expiry->isRelative)
            write.endsAt = WallTime{expiry->atMs};
    }
    if (const std::optional<CellItems>& items = cell.items) {
        setUpdate(write, {.type = items->type(), .changes = items->changes(), .scope = scopeOfItems(cell)});
        if (cell.valueCount > 1 && !items->isNew()) // the client has chosen the newest value
            write.replaces = valuesOfOtherTypes(cell.read, items->type());
    }
    return write;
}

} // namespace

CellUpdates::CellUpdates()
{
    m_threads.setMaxThreadCount(threadsOfLongUpdates);
}

CellUpdates::~CellUpdates()
{
    m_threads.clear();
}

void CellUpdates::run(CellUpdate update)
{
    const std::optional<Key> key = update.key;
    if (!key)
        return compute(std::make_shared<Round>(Round{{}, {std::move(update)}}), {});
    // Another client may make the shared request.
    const UserRole role = update.isWrite ? UserRole::Writer : UserRole::Reader;
    if (const std::optional<Error> refusal = update.keys.refusalOf(key->bytes(), role))
        return refuseUpdate(update, *refusal);
    const bool isInLine = update.isWrite || update.isInLine;
    if (isInLine && !m_waiting.contains(*key))
        m_dueLines.push_back(*key);
    (isInLine ? m_waiting : m_reads)[*key].push_back(std::move(update));
    beginSoon();
}

void CellUpdates::beginSoon()
{
    if (!std::exchange(m_isBeginPosted, true))
        QMetaObject::invokeMethod(
            this, [this] { beginDue(); }, Qt::QueuedConnection);
}

void CellUpdates::beginDue()
{
    m_isBeginPosted = false;
    for (const Key& key : std::exchange(m_dueLines, {}))
        beginRound(key, m_waiting[key], true);
    QHash<Key, std::deque<CellUpdate>> reads = std::exchange(m_reads, {});
    for (auto waiting = reads.begin(); waiting != reads.end(); ++waiting) {
        while (!waiting->empty())
            beginRound(waiting.key(), *waiting, false);
    }
}

void CellUpdates::beginRound(const Key& key, std::deque<CellUpdate>& waiting, bool isQueued)
{
    const auto round = std::make_shared<Round>(Round{.key = key, .updates = {}, .isQueued = isQueued});
    round->began = ClientPort::now();
    do {
        round->updates.push_back(std::move(waiting.front()));
        waiting.pop_front();
    } while (!waiting.empty() && round->updates.size() < updatesPerRound &&
             sharesRound(round->updates.front()) && sharesRound(waiting.front()));
    read(round, std::ranges::all_of(round->updates, &CellUpdate::isCondition));
}

void CellUpdates::read(const RoundPtr& round, bool mayGuess)
{
    const CellUpdate& leader = leaderOf(round->updates);
    round->isReadDecided = false;
    leader.keys.get({.key = round->key.value_or(Key::placeholder()),
                     .options = readOptionsOf(leader),
                     .decidesWrite = leader.isWrite,
                     .mayGuess = mayGuess},
                    [self = QPointer(this), round, mayGuess](const RequestResult<GetResponse>& found) {
                        round->isGuess = mayGuess && found && found->quorum.needed == 1;
                        round->isReadWhole = found && !round->isGuess && !found->mayLackWrites;
                        if (self && found)
                            self->compute(round, found->siblings);
                        else if (self)
                            self->fail(round, found.error());
                    });
}

void CellUpdates::compute(const RoundPtr& round, const SiblingSet& siblings)
{
    round->read = siblings;
    round->results.clear();
    const bool isBrief =
        round->updates.size() == 1 && round->updates.front().isBrief && siblings.versionCount() == 1;
    const auto slow = !isBrief && hasLargeState(siblings)
                          ? round->updates.begin()
                          : std::ranges::find_if(round->updates, &CellUpdate::isLong);
    if (slow == round->updates.end()) {
        apply(*round);
        return write(round);
    }
    std::deque<RoundPtr>& rounds = m_longRounds[slow->connection];
    rounds.push_back(round);
    if (rounds.size() == 1)
        applyOnThread(slow->connection);
}

void CellUpdates::apply(Round& round) const
{
    round.cell = Cell::of(round.key ? round.key->bytes() : QByteArray(), round.read);
    QElapsedTimer clock;
    clock.start();
    for (const CellUpdate& update : round.updates) {
        Result<void>& result = round.results.emplace_back();
        if (update.deadline.hasExpired())
            result = failure(ErrorCode::DeadlinePassed,
                             u"Other requests were in the way for too long. Nothing was written."_s);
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
    m_threads.start([this, applied, round = m_longRounds[connection].front().get()] {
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
    const ClientKeys& keys = leaderOf(round->updates).keys;
    if (round->isGuess && !cell.needsMajority)
        return read(round);
    if (!cell.isChanged && cell.needsMajority && !round->isReadDecided && !keys.isStrict(*key))
        return confirmRead(round);
    if (!cell.isChanged)
        return finish(round);
    // A decision makes a version, which a renewal that only shares its round with a condition must not.
    if (cell.version && cell.needsMajority && round->updates.size() > 1)
        return separate(round);
    PutRequest request = writeOfCell(*key, cell);
    request.options = writeOptionsOf(round->updates.front());
    request.options.beganAt = round->began;
    request.followsRead = round->isReadWhole;
    for (const CellUpdate& update : round->updates) {
        const std::optional<MonoTime> at = update.isWrite ? update.keys.receivedAt() : std::nullopt;
        if (at)
            request.options.receivedAt = std::min(*at, request.options.receivedAt.value_or(*at));
    }
    request.needsNoValue = std::ranges::all_of(round->updates, &CellUpdate::needsNoValue);
    keys.put(std::move(request), [self = QPointer(this), round](const RequestResult<PutResponse>& written) {
        if (!self)
            return;
        if (written)
            return self->finish(round, written);
        if (const std::optional<SiblingSet> present = written.error().present)
            self->repeat(round, *present);
        else if (maySomeSucceed(round->updates, round->cell, written.error()))
            self->separate(round);
        else
            self->fail(round, written.error());
    });
}

// A condition that fails on an ordinary read may hold on a later version, which a majority has decided.
void CellUpdates::confirmRead(const RoundPtr& round)
{
    const CellUpdate& leader = leaderOf(round->updates);
    leader.keys.get({.key = round->key.value_or(Key::placeholder()),
                     .options = readOptionsOf(leader),
                     .needsMajority = true},
                    [self = QPointer(this), round](RequestResult<GetResponse> found) {
                        if (!self)
                            return;
                        if (!found && maySomeSucceed(round->updates, round->cell, found.error()))
                            return self->separate(round);
                        if (!found)
                            return self->fail(round, found.error());
                        round->isReadDecided = true;
                        SiblingSet both = round->read;
                        if (!both.merge(found->siblings))
                            return self->finish(round);
                        if (const std::optional<WallTime> at = found->siblings.shownAt())
                            both.hideExpired(*at);
                        self->compute(round, both);
                    });
}

void CellUpdates::repeat(const RoundPtr& round, const SiblingSet& present)
{
    const std::optional<Key> key = round->key;
    if (key && !std::exchange(round->hasTurn, true))
        return leaderOf(round->updates).keys.askForTurn(*key, [self = QPointer(this), round] {
            if (self)
                self->read(round);
        });
    round->isReadDecided = round->cell.needsMajority;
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
    for (; round.updates.size() > kept; round.updates.pop_back()) {
        (round.isQueued ? m_waiting : m_reads)[*round.key].push_front(std::move(round.updates.back()));
        beginSoon();
    }
}

void CellUpdates::fail(const RoundPtr& round, const RequestFailure& why)
{
    round->results.assign(round->updates.size(), Result<void>());
    finish(round, std::unexpected(why));
}

// The time of an update counts from the end of its connection's previous one, however long a pipeline is.
void CellUpdates::advanceLine(const Round& ended)
{
    const auto line = m_waiting.find(*ended.key);
    if (line->empty()) {
        m_waiting.erase(line);
        return;
    }
    QSet<quint64> connections;
    for (const CellUpdate& update : ended.updates)
        connections.insert(update.connection);
    const QDeadlineTimer renewed(defaultRequestTimeout);
    for (CellUpdate& update : *line) {
        if (update.isInLine && connections.contains(update.connection))
            update.deadline = renewed;
    }
    m_dueLines.push_back(*ended.key);
    beginSoon();
}

void CellUpdates::finish(const RoundPtr& round, const RequestResult<PutResponse>& written)
{
    if (const std::optional<Key> key = round->key; key && round->isQueued) {
        if (round->hasTurn)
            round->updates.front().keys.endTurn(*key);
        advanceLine(*round);
    }
    for (size_t i = 0; i < round->updates.size(); ++i) {
        if (round->results[i])
            round->updates[i].done(written);
        else
            refuseUpdate(round->updates[i], round->results[i].error());
    }
}

} // namespace ringmaster
