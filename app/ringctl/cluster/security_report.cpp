// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/security_report.h"

#include "nodecore/client/access/access_json.h"
#include "nodecore/io/tls/certificate.h"
#include "nodecore/protocol/answers/fields.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QString expiryText(const NodeSecurity& security)
{
    return certificateTimeText(QDateTime::fromSecsSinceEpoch(security.certificateExpires));
}

} // namespace

SecurityReport SecurityReport::of(const StatsByNode& stats)
{
    SecurityReport report;
    for (auto node = stats.begin(); node != stats.end(); ++node) {
        if (const auto security = securityInStats(*node))
            report.byNode.insert(node.key(), *security);
    }
    return report;
}

QStringList SecurityReport::lines(qint64 now) const
{
    QStringList lines;
    QStringList insecure;
    auto first = byNode.end(); // to expire
    for (auto node = byNode.begin(); node != byNode.end(); ++node) {
        if (node->insecure)
            insecure.append(node.key());
        if (node->expiresSoon(now))
            lines.append(
                u"WARNING: the certificate of %1 %2 on %3. Renew it with \"ringctl pki renew\"."_s.arg(
                    node.key(), node->certificateExpires < now ? u"expired"_s : u"expires"_s,
                    expiryText(*node)));
        if (node->tls && (first == byNode.end() || node->certificateExpires < first->certificateExpires))
            first = node;
    }
    if (lines.isEmpty() && first != byNode.end())
        lines.append(u"TLS is on. The first certificate to expire is that of %1, on %2."_s.arg(
            first.key(), expiryText(*first)));
    if (!insecure.isEmpty())
        lines.append(u"INSECURE: %1 %2 with --insecure and may serve the network without credentials."_s.arg(
            insecure.join(u", "_s), insecure.size() == 1 ? u"runs"_s : u"run"_s));
    return lines;
}

QJsonValue SecurityReport::json(const QString& node) const
{
    const auto security = byNode.find(node);
    if (security == byNode.end())
        return QJsonValue::Null;
    return answerJson(*security);
}

} // namespace ringmaster::ctl
