// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/health/health_text.h"

#include "app/ringctl/servers/job_command.h"
#include "nodecore/admin/health/remedies.h"
#include "nodecore/admin/servers/ssh/shell_words.h"
#include "nodecore/base/duration_text.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QString findingText(const Finding& finding, const QDateTime& now, const QString& folder)
{
    const qint64 age = finding.since.secsTo(now);
    QStringList lines{finding.title + (age > 0 ? u", for %1"_s.arg(spanText(age)) : QString()) +
                      u" (%1)"_s.arg(finding.code.text())};
    lines << finding.effect << finding.remedy.advice;
    if (const QStringList command = commandFor(finding.remedy); !command.isEmpty() && !folder.isEmpty())
        lines << u"  ringctl %1 %2"_s.arg(shellCommand(command), dirArgument(folder));
    lines.removeAll(QString());
    constexpr int indent = 10;
    return textOf(finding.severity).toUpper().leftJustified(indent) +
           lines.join(u'\n' + QString(indent, u' '));
}

} // namespace

QString healthText(const ClusterHealth& health, const QString& folder)
{
    QStringList paragraphs{(health.cluster.isEmpty() ? QString() : health.cluster + u": "_s) +
                           health.verdict + u'.'};
    for (const Finding& finding : health.findings)
        paragraphs.append(findingText(finding, health.time, folder));
    paragraphs.append(health.inOrder);
    paragraphs.removeAll(QString());
    return paragraphs.join(u"\n\n"_s);
}

QJsonObject healthJson(const ClusterHealth& health, const QString& folder)
{
    QJsonArray findings;
    for (const Finding& finding : health.findings) {
        QJsonObject object = toJson(finding);
        QJsonObject remedy = object["remedy"_L1].toObject();
        if (const QStringList command = commandFor(finding.remedy); !command.isEmpty() && !folder.isEmpty()) {
            remedy.insert(u"command"_s,
                          QJsonArray::fromStringList(command + QStringList{u"--dir"_s, folder}));
            remedy.insert(u"spares"_s, sparesFor(finding.remedy));
        }
        object.insert(u"remedy"_s, remedy);
        findings.append(object);
    }
    QJsonObject object = toJson(health);
    object.insert(u"findings"_s, findings);
    return object;
}

} // namespace ringmaster::ctl
