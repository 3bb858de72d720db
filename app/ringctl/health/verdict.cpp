// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/health/verdict.h"

#include "app/ringctl/parts/await.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

ClusterHealth awaitHealth(const QList<QUrl>& nodes, const ManagerView& view)
{
    NodeClient client(nodes);
    return await<ClusterHealth>(
               [&](QObject* context, auto done) { checkHealth(client, view, {}, context, done); })
        .value_or(ClusterHealth());
}

QString verdictText(const ClusterHealth& health)
{
    QStringList lines{u"Health: %1.%2"_s.arg(
        health.verdict, health.findings.isEmpty() ? QString() : u" \"ringctl health\" has the remedies."_s)};
    for (const Finding& finding : health.findings)
        lines.append(u"  %1: %2"_s.arg(textOf(finding.severity), finding.title));
    return lines.join(u'\n');
}

} // namespace ringmaster::ctl
