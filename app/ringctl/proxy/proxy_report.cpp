// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/proxy/proxy_report.h"

#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/standard_output.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

struct SubjectTexts {
    QString word;
    QString consequence; // of a failure
    QString recovery;
};

SubjectTexts subjectTexts(ProxyReport::Subject subject)
{
    switch (subject) {
    case ProxyReport::Subject::MemberList:
        return {u"members"_s, u"ringctl keeps asking, and checks the members that it knows."_s,
                u"The member list can be read again."_s};
    case ProxyReport::Subject::Backends:
        return {u"backends"_s, u"The file stays as it is."_s, u"The file follows the members again."_s};
    case ProxyReport::Subject::RedisPorts:
        return {u"redis"_s, u"The load balancer serves only HTTP meanwhile."_s,
                u"A member with a Redis port serves again."_s};
    case ProxyReport::Subject::Reload:
        break;
    }
    return {u"reload"_s, u"ringctl keeps trying."_s, u"The configuration is installed now."_s};
}

} // namespace

ProxyReport::ProxyReport(Style style)
    : m_style(style)
{}

void ProxyReport::written(const QString& path, const QList<proxy::Backend>& backends, bool hasChanged)
{
    QStringList names;
    for (const proxy::Backend& backend : backends)
        names.append(backend.name);
    const QString form = hasChanged ? u"Wrote %1 with %2."_s : u"%1 is up to date, with %2."_s;
    printEvent(
        u"written"_s, form.arg(path, names.join(u", "_s)),
        {{u"file"_s, path}, {u"members"_s, QJsonArray::fromStringList(names)}, {u"changed"_s, hasChanged}});
}

void ProxyReport::leftOut(const QMap<QString, QString>& leftOut)
{
    for (auto member = leftOut.begin(); member != leftOut.end(); ++member) {
        if (!m_leftOut.contains(member.key()))
            printEvent(
                u"left_out"_s,
                u"%1 is left out. %2"_s.arg(shown(member.key().toUtf8()), shown(member.value().toUtf8())),
                {{u"member"_s, member.key()}});
    }
    m_leftOut = leftOut;
}

void ProxyReport::outcome(Subject subject, const Result<void>& outcome)
{
    const SubjectTexts texts = subjectTexts(subject);
    const QJsonObject details{{u"subject"_s, texts.word}};
    if (outcome && m_failing.erase(subject) > 0)
        printEvent(u"recovered"_s, texts.recovery, details);
    else if (!outcome && m_failing.insert(subject).second)
        printEvent(u"failed"_s, shown(outcome.error().message.toUtf8()) + u' ' + texts.consequence, details);
}

void ProxyReport::printEvent(const QString& event, const QString& message, QJsonObject details) const
{
    const QDateTime now = QDateTime::currentDateTime();
    if (m_style.json) {
        details.insert(u"event"_s, event);
        details.insert(u"message"_s, message);
        details.insert(u"at_ms"_s, now.toMSecsSinceEpoch());
        printRaw(QJsonDocument(details).toJson(QJsonDocument::Compact) + '\n');
    } else {
        const QString line = m_style.withTime ? now.toString(u"hh:mm:ss "_s) + message : message;
        (event == "written"_L1 ? print : note)(line);
    }
    flushOutput();
}

} // namespace ringmaster::ctl
