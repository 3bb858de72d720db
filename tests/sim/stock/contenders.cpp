// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/stock/contenders.h"

#include "tests/sim/copies.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

using history::RegisterCall;

Contenders::Contenders(Sockets& sockets)
    : m_sockets(sockets)
{
    constexpr std::array names{"register", "counter", "lock"};
    for (size_t index = 0; index < size_t(sockets.scenario().keys); ++index)
        m_keys.push_back(
            {.key = keyOf(names.at(index % 3) + QByteArray::number(index / 3)), .use = Use(index % 3)});
}

void Contenders::begin()
{
    for (int client = 0; client < m_sockets.scenario().clients; ++client)
        later(client);
}

std::vector<QByteArray> Contenders::keys() const
{
    std::vector<QByteArray> names;
    names.reserve(m_keys.size());
    for (const Shared& shared : m_keys)
        names.push_back(shared.key.bytes());
    return names;
}

void Contenders::later(int client)
{
    m_sockets.think([this, client] { next(client); });
}

void Contenders::next(int client)
{
    SeededRandom& random = m_sockets.random();
    // Most clients use the same key for a while, so that they meet.
    const quint64 turn = random.chance(0.7) ? quint64(m_sockets.now().sinceStart / 500ms) : random.next();
    Shared& shared = m_keys[turn % m_keys.size()];
    if (shared.use == Use::Lock)
        return acquire(client, shared);
    if (shared.use == Use::Register && random.chance(0.3))
        return writeAndRepeat({.client = client, .shared = &shared});
    read(client, shared, [this, client, &shared](const RegisterCall& call, const Known& known) {
        if (call.end != RegisterCall::End::Ok || m_sockets.random().chance(0.2))
            return later(client);
        const bool deletes = shared.use == Use::Register && known.value && m_sockets.random().chance(0.4);
        const Write change{.client = client, .shared = &shared, .known = known, .deletes = deletes};
        m_sockets.think([this, change] { writeAndRepeat(change); });
    });
}

void Contenders::read(int client, Shared& shared, const CallEnded& done)
{
    GetRequest request{.key = shared.key, .options = {}};
    request.needsMajority = true;
    m_sockets.send(
        client, u"read "_s + QString::fromUtf8(shared.key.bytes()),
        [&request](const Exchange& exchange) { exchange.get(request, exchange.reply); },
        record(shared, {.client = client}, done));
}

// Each attempt has a value of its own: the count of its predecessors, and a serial number.
void Contenders::write(const Write& write, const CallEnded& done)
{
    Shared& shared = *write.shared;
    const std::optional<QByteArray>& before = write.known.value;
    RegisterCall call{.client = write.client,
                      .kind = RegisterCall::Kind::Write,
                      .ifVersion = before ? versionOf(shared, *before) : 0};
    if (!write.deletes)
        call.written = QByteArray::number(before.value_or("0").split('#').first().toInt() + 1) + '#' +
                       QByteArray::number(++m_values);
    PutRequest request{.key = shared.key,
                       .content = call.written,
                       .context = before ? write.known.context : VersionVector(),
                       .options = {},
                       .precondition = before ? Precondition::Unchanged : Precondition::Absent};
    request.needsMajority = true;
    m_sockets.send(
        write.client,
        QString::fromUtf8("change " + shared.key.bytes() + " from " + before.value_or("absent") + " to " +
                          call.written.value_or("absent")),
        [&request](const Exchange& exchange) { exchange.put(request, exchange.reply); },
        record(shared, call, done));
}

void Contenders::writeAndRepeat(const Write& write)
{
    this->write(write, [this, write](const RegisterCall& call, const Known&) {
        const bool hasFailed =
            call.end == RegisterCall::End::Unknown || call.end == RegisterCall::End::Failed;
        if (hasFailed && m_sockets.random().chance(0.6))
            m_sockets.think([this, write] { writeAndRepeat(write); });
        else
            later(write.client);
    });
}

// Returns the callback that completes the call and adds it to the key's history.
ReplyCallback Contenders::record(Shared& shared, RegisterCall call, const CallEnded& done)
{
    call.called = qint64(m_sockets.cluster().queue().eventsRun());
    return [this, &shared, call, done](const StockReply& reply) mutable {
        const bool writes = call.kind == RegisterCall::Kind::Write;
        const std::optional<SiblingSet> shown = reply ? reply->siblings : reply.error().present;
        const Known known = shown ? look(shared, *shown) : Known();
        call.returned = qint64(m_sockets.cluster().queue().eventsRun());
        if (reply || (isUnmet(reply) && shown)) {
            call.end = reply ? RegisterCall::End::Ok : RegisterCall::End::Refused;
            call.value = reply && writes ? call.written : known.value;
            if (call.value)
                call.version = versionOf(shared, *call.value);
            else if (reply && writes)
                call.version = call.ifVersion.value_or(0) + 1;
            m_sockets.tally().won += reply && writes ? 1 : 0;
            m_sockets.tally().lost += reply ? 0 : 1;
        } else {
            call.end = reply.error().mayExist ? RegisterCall::End::Unknown : RegisterCall::End::Failed;
        }
        shared.calls.push_back(call);
        done(call, known);
    };
}

Contenders::Known Contenders::look(Shared& shared, const SiblingSet& siblings)
{
    for (const Sibling& version : siblings.allSiblings())
        shared.stored.insert(version.value);
    const std::vector<Sibling> values = shownValues(siblings);
    if (values.size() > 1 && !std::exchange(shared.hasConflict, true))
        object(16, shared, u"shows a conflict of "_s + QString::fromUtf8(valuesOf(siblings).join(", ")));
    return {.value = values.empty() ? std::nullopt : std::optional(values.front().value),
            .context = siblings.context()};
}

// The checker needs rising version numbers, which ordinary keys lack. A value is replaced or deleted only by
// a client that was shown it, so values take effect in the order in which they are first shown. The odd
// numbers are for the deletes between them.
quint64 Contenders::versionOf(Shared& shared, const QByteArray& value)
{
    return shared.versions.try_emplace(value, 2 * (shared.versions.size() + 1)).first->second;
}

// A lock that nobody holds is removed with a condition, as its lease would end.
void Contenders::acquire(int client, Shared& lock)
{
    write({.client = client, .shared = &lock}, [this, client, &lock](const RegisterCall& call,
                                                                     const Known& known) {
        const QByteArray token = call.written.value_or(QByteArray());
        if (call.end == RegisterCall::End::Ok) {
            if (lock.holder)
                object(16, lock, u"has two holders, "_s + QString::fromUtf8(*lock.holder + " and " + token));
            lock.holder = token;
            return m_sockets.cluster().queue().after(
                m_sockets.random().between(1ms, 600ms),
                [this, client, &lock, token] { release(client, lock, token); });
        }
        m_abandoned[token] = m_sockets.now();
        const auto found = m_abandoned.find(known.value.value_or(QByteArray()));
        if (found == m_abandoned.end() || m_sockets.now() < found->second)
            return later(client);
        writeAndRepeat({.client = client, .shared = &lock, .known = known, .deletes = true});
    });
}

// A second DEL could remove the next holder's lock in any store. So the holder repeats only a DEL that was
// not executed, and nobody else removes its token before the node's deadline for that DEL.
void Contenders::release(int client, Shared& lock, const QByteArray& token)
{
    if (lock.holder == token)
        lock.holder.reset();
    const PutRequest request{.key = lock.key,
                             .content = {},
                             .context = {},
                             .options = {},
                             .precondition = Precondition::Present,
                             .replacesAll = true};
    m_sockets.send(
        client, u"DEL "_s + QString::fromUtf8(lock.key.bytes()),
        [&request](const Exchange& exchange) { exchange.put(request, exchange.reply); },
        [this, client, &lock, token](const StockReply& reply) {
            if (!reply && !isUnmet(reply) && !reply.error().mayExist)
                return m_sockets.think([this, client, &lock, token] { release(client, lock, token); });
            m_abandoned[token] = m_sockets.now() + defaultRequestTimeout;
            later(client);
        });
}

// A doubtful write may still take effect after the read, and a node may have left. So this tries a few times.
void Contenders::probe(Shared& shared)
{
    bool hasWon = false;
    for (int triesLeft = 8; triesLeft > 0 && !hasWon; --triesLeft) {
        read(0, shared, [&](const RegisterCall& call, const Known& known) {
            if (call.end == RegisterCall::End::Ok)
                write({.shared = &shared, .known = known},
                      [&hasWon](const RegisterCall& written, const Known&) {
                          hasWon = written.end == RegisterCall::End::Ok;
                      });
        });
        while (!m_sockets.isIdle())
            m_sockets.cluster().runFor(10ms);
    }
    if (!hasWon)
        object(11, shared, u"meets no condition after healing: "_s + describe(shared.calls.back()));
}

void Contenders::checkLosers(Shared& shared)
{
    for (const RegisterCall& call : shared.calls) {
        const bool hasLost = call.end == RegisterCall::End::Refused || call.end == RegisterCall::End::Failed;
        if (hasLost && call.written && shared.stored.contains(*call.written))
            return object(16, shared, u"has a version of a loser: "_s + describe(call));
    }
}

void Contenders::checkOrder(const Shared& shared)
{
    const auto [verdict, stuckAt] = history::checkLinearizable(shared.calls);
    if (verdict != history::Linearizability::Verdict::Holds)
        object(16, shared,
               (verdict == history::Linearizability::Verdict::Violated ? u"is not linearizable: "_s
                                                                       : u"is too much for the checker: "_s) +
                   describe(shared.calls[stuckAt]));
}

void Contenders::audit()
{
    for (Shared& shared : m_keys) {
        for (const Copy& copy : durableCopies(m_sockets.cluster(), shared.key))
            look(shared, copy.set);
        probe(shared);
        checkLosers(shared);
        if (shared.use != Use::Lock) // a plain DEL is not linearizable
            checkOrder(shared);
    }
}

void Contenders::object(int rule, const Shared& shared, const QString& what)
{
    m_sockets.object(rule, QString::fromUtf8(shared.key.bytes()) + u' ' + what);
}

} // namespace ringmaster::sim
