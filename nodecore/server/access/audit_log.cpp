// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/audit_log.h"

#include "nodecore/base/utc.h"
#include "nodecore/server/access/audit_file.h"

#include <QDateTime>
#include <QJsonDocument>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostWaitingBytes = 8 * 1024 * 1024;
constexpr qsizetype reserveForChanges = 8 * 1024 * 1024;

QLatin1StringView wordOfCredential(CredentialKind kind)
{
    switch (kind) {
    case CredentialKind::Certificate:
        return "certificate"_L1;
    case CredentialKind::Token:
        return "token"_L1;
    case CredentialKind::Password:
        return "password"_L1;
    case CredentialKind::None:
        break;
    }
    return "none"_L1;
}

} // namespace

AuditLog::AuditLog(const Options& options, const Clock& clock, Log& log)
    : m_options(options)
    , m_clock(clock)
{
    m_file = std::make_unique<AuditFile>(options.path, [this, &log, path = options.path](const QString& why) {
        const LogEntry entry{Severity::Error,
                             "audit-log-failed",
                             u"cannot write the audit log {path}: {why}; its lines wait in memory"_s,
                             {{"path", path}, {"why", why}}};
        QMetaObject::invokeMethod(
            this, [&log, entry] { log.write(entry); }, Qt::QueuedConnection);
    });
}

AuditLog::~AuditLog() = default;

void AuditLog::recordChange(const Principal& who, const AuditEvent& event)
{
    record(who, event, mostWaitingBytes + reserveForChanges);
}

void AuditLog::recordKeyUse(const Principal& who, const AuditEvent& event)
{
    record(who, event, mostWaitingBytes);
}

void AuditLog::recordRefusal(const Principal& who, const AuditEvent& event)
{
    if (m_refusals.take(partyOfAddress(who.origin.address), m_clock.now()))
        record(who, event, mostWaitingBytes);
    else
        ++m_dropped;
}

void AuditLog::record(const Principal& who, const AuditEvent& event, qsizetype mostWaiting)
{
    QJsonObject line = event.details;
    const QDateTime now = QDateTime::fromMSecsSinceEpoch(m_clock.wallNow().msSinceEpoch, utcZone);
    line.insert("at"_L1, now.toString(Qt::ISODateWithMs));
    line.insert("node"_L1, m_options.node);
    line.insert("event"_L1, QLatin1StringView(event.event));
    line.insert("user"_L1, who.name);
    line.insert("credential"_L1, wordOfCredential(who.credential));
    line.insert("door"_L1, QLatin1StringView(who.origin.door));
    line.insert("from"_L1, who.origin.address);
    if (who.token != AccessTokenId{})
        line.insert("token_id"_L1, who.token.toString());
    if (!event.correlation.isEmpty())
        line.insert("correlation"_L1, QString::fromLatin1(event.correlation.text()));
    if (m_dropped > 0)
        line.insert("dropped_before"_L1, m_dropped);
    const bool isKept =
        m_file->append(QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n', mostWaiting);
    m_dropped = isKept ? 0 : m_dropped + 1;
}

} // namespace ringmaster
