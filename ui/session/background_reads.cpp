// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/background_reads.h"

#include <QPointer>

#include <algorithm>
#include <chrono>
#include <utility>

namespace ringmaster {
namespace {

constexpr size_t mostReadsKept = 64;
constexpr std::chrono::seconds longestRead{30};
// The window fetches a trace within this time after its request has ended.
constexpr std::chrono::seconds traceDelay{3};

} // namespace

PendingCall BackgroundReads::read(KeyValuePort& port, const ReadOrder& order,
                                  ClientCallback<ClientValue> done)
{
    const auto read = std::make_shared<Read>(Read{order.key.bytes(), {}, QDeadlineTimer(longestRead)});
    m_latest.push_back(read);
    if (m_latest.size() > mostReadsKept)
        m_latest.pop_front();
    auto awaited = std::make_unique<QObject>();
    auto* owner = new QObject(&m_running);
    const auto take = [read, owner, isAwaited = QPointer(awaited.get()),
                       done = std::move(done)](ClientResult<ClientValue> result) {
        owner->deleteLater();
        read->trace = traceIdOf(result);
        read->unnamedUntil = read->trace.isEmpty() ? QDeadlineTimer(traceDelay) : QDeadlineTimer();
        if (isAwaited)
            done(std::move(result));
    };
    port.read(order, take).release()->setParent(owner);
    return awaited;
}

bool BackgroundReads::hasTrace(const QString& id) const
{
    return !id.isEmpty() &&
           std::ranges::any_of(m_latest, [&](const auto& read) { return read->trace == id; });
}

bool BackgroundReads::mayHaveMade(const ClientTrace& request) const
{
    const auto isUnnamed = [&](const auto& read) {
        return read->key == request.key && !read->unnamedUntil.hasExpired();
    };
    return hasTrace(request.id) ||
           (request.op == RequestTrace::Kind::Get && std::ranges::any_of(m_latest, isUnnamed));
}

} // namespace ringmaster
