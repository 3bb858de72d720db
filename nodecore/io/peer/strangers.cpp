// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/peer/strangers.h"

#include "nodecore/engine/membership/table/member.h"

namespace ringmaster {

std::optional<QString> whyStranger(const RemoteCertificate* certificate, const Hello& hello)
{
    if (!certificate || !certificate->isNode)
        return QStringLiteral("it showed no certificate of a node");
    if (certificate->name != hello.name)
        return QStringLiteral("it calls itself %1, but its certificate is that of %2")
            .arg(hello.name.left(64), certificate->name);
    if (hello.node != nodeIdFor(hello.name, hello.generation))
        return QStringLiteral("it has the certificate of %1, but the id of another node").arg(hello.name);
    return std::nullopt;
}

std::optional<LogEntry> StrangerLog::refused(const QString& host, const QString& why,
                                             std::chrono::steady_clock::time_point now)
{
    if (now >= m_periodEnd) {
        m_periodEnd = now + period;
        m_logged.clear();
    }
    const QString line = host + u' ' + why;
    if (m_logged.size() >= linesPerPeriod || m_logged.contains(line))
        return std::nullopt;
    m_logged.insert(line);
    QString text = QStringLiteral("refused a stranger at {host} on the peer port: {why}");
    if (m_logged.size() == linesPerPeriod)
        text += QStringLiteral("; further strangers are not logged for up to %1 minutes").arg(period.count());
    return LogEntry{Severity::Warning, "peer-stranger", text, {{"host", host}, {"why", why}}};
}

} // namespace ringmaster
