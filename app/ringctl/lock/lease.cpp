// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/lock/lease.h"

#include "app/ringctl/parts/output.h"
#include "nodecore/admin/bulk/write_name.h"

#include <QCoreApplication>
#include <QSysInfo>

#include <algorithm>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds longestLeaseCall{5500}; // a node explains its failure after 5 s
constexpr std::chrono::milliseconds longestHedgeDelay{1000};

} // namespace

ClientError notStrictError(const Key& key)
{
    const QString name = shown(key.bytes());
    const qsizetype slash = name.lastIndexOf(u'/');
    QString prefix = slash < 0 ? name : name.first(slash + 1);
    ClientError error;
    error.word = ErrorWord::Conflict;
    error.status = httpStatusOf(ErrorWord::Conflict);
    error.message =
        u"\"%1\" is not strict, so the lock has no fencing numbers. Run: ringctl strict add '%2'"_s.arg(
            name, prefix.replace(u'\'', u"'\\''"_s));
    return error;
}

Lease::Lease(const QList<QUrl>& nodes, Key key, std::chrono::seconds ttl)
    : m_calls(nodes, std::min(BootTime(ttl) / 10, longestHedgeDelay))
    , m_key(std::move(key))
    , m_value{.bytes = QSysInfo::machineHostName().toUtf8() + ':' +
                       QByteArray::number(QCoreApplication::applicationPid()),
              .ttl = ttl}
{}

// All attempts have one id, so that a delayed one cannot take the lock unnoticed. After a long wait, only a
// renewal tells how much of the lease is left.
ClientResult<void> Lease::acquire()
{
    return write().and_then(
        [this] { return bootTimeNow() < renewalTime() ? ClientResult<void>() : renew(); });
}

ClientResult<void> Lease::renew()
{
    return write();
}

ClientResult<void> Lease::write()
{
    if (!m_open)
        m_open = OpenWrite{.id = newWriteName(), .since = bootTimeNow()};
    const ClientOptions options{.idempotencyId = m_open->id, .ifAbsent = !isHeld(), .ifUnchanged = isHeld()};
    const auto written = m_calls.call(longestLeaseCall, [&](NodeClient& node, QObject* context, auto done) {
        node.put(m_key, m_value, m_context, options, context, done);
    });
    if (written ? !written->isStrict() : isHeld() && written.error().word == ErrorWord::PreconditionFailed)
        markLost();
    if (!written || !written->isStrict())
        return std::unexpected(written ? notStrictError(m_key) : written.error());
    if (!isHeld())
        m_token = *written->version;
    m_context = written->context;
    m_wasTakenAway = false;
    m_since = m_open->since;
    m_open.reset();
    return {};
}

void Lease::markLost()
{
    m_wasTakenAway = bootTimeNow() < earliestEnd();
    m_context.clear();
    m_open.reset();
}

ClientResult<void> Lease::release()
{
    // An open renewal may have outdated the context.
    if (const ClientResult<void> settled = m_open ? renew() : ClientResult<void>(); !settled)
        return settled;
    const ClientOptions options{.idempotencyId = newWriteName(), .ifUnchanged = true};
    const auto removed = m_calls.call(longestLeaseCall, [&](NodeClient& node, QObject* context, auto done) {
        node.remove(m_key, m_context, options, context, done);
    });
    if (!removed && removed.error().word == ErrorWord::PreconditionFailed)
        markLost();
    return removed.transform([this](const ClientValue&) { m_context.clear(); });
}

} // namespace ringmaster::ctl
