// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_message.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// ---- chats ----------------------------------------------------------------------------------------------

// Mattermost takes 16 383 characters. A message may exceed this limit by one finding and the summary.
constexpr qsizetype mostChatCharacters = 4000;
constexpr qsizetype mostChatLineCharacters = 600;

// Neither chat has an escape for a mention, so a space without width follows each @.
QString chatEscaped(AlertFormat format, const QString& line)
{
    constexpr QLatin1StringView markdownSigns("\\`*_~[]|#$");
    QString escaped;
    for (const QChar character : line.simplified().left(mostChatLineCharacters)) {
        if (character == u'&')
            escaped += "&amp;"_L1;
        else if (character == u'<')
            escaped += "&lt;"_L1;
        else if (character == u'>')
            escaped += "&gt;"_L1;
        else if (character == u'@')
            escaped += u"@\u200B"_s;
        else if (format == AlertFormat::Mattermost && markdownSigns.contains(character))
            escaped += u'\\' + QString(character);
        else
            escaped += character;
    }
    return escaped;
}

// Google Chat refuses a field that it does not know.
QByteArray chatBody(const AlertTargets& targets, const QString& escaped)
{
    QJsonObject body{{u"text"_s, escaped}};
    if (targets.format == AlertFormat::Slack && isOfSlack(targets.webhook)) {
        body.insert("mrkdwn"_L1, false);
        body.insert("unfurl_links"_L1, false);
    }
    return QJsonDocument(body).toJson(QJsonDocument::Compact);
}

QString chatTime(const QDateTime& time)
{
    return time.toUTC().toString(u"yyyy-MM-dd HH:mm 'UTC'");
}

// The events of one finding in one round.
struct ChatItem {
    AlertEvent event;
    QStringList subjects;
};

QList<ChatItem> chatItemsOf(const QList<AlertEvent>& events)
{
    QList<ChatItem> items;
    for (const AlertEvent& event : events) {
        const auto same = std::ranges::find_if(items, [&event](const ChatItem& item) {
            return (item.event.turn == AlertTurn::Ended) == (event.turn == AlertTurn::Ended) &&
                   item.event.time == event.time &&
                   item.event.alert.finding.identity() == event.alert.finding.identity();
        });
        if (same == items.end())
            items.append({event, {event.alert.subject}});
        else
            same->subjects.append(event.alert.subject);
    }
    return items;
}

QStringList chatLinesOf(const ChatItem& item, const QString& cluster)
{
    const Finding& finding = item.event.alert.finding;
    if (item.event.turn == AlertTurn::Ended) {
        const bool isPartial = item.subjects.size() < finding.subjects.size();
        const QString ended = isPartial ? u"Ended for "_s + item.subjects.join(", "_L1) : u"Ended"_s;
        return {u"%1 in %2: %3 (until %4)."_s.arg(ended, cluster, finding.title, chatTime(item.event.time))};
    }
    const QString severity = finding.severity == FindingSeverity::Critical ? u"Critical"_s : u"Warning"_s;
    QStringList lines{
        u"%1 in %2: %3 (since %4)."_s.arg(severity, cluster, finding.title, chatTime(finding.since)),
        finding.effect, finding.remedy.advice};
    lines.removeAll(QString());
    return lines;
}

// Also tells of an alert whose begin was lost with its sender.
QString chatSummary(const QList<AlertEvent>& events, const QList<Alert>& open)
{
    if (open.isEmpty())
        return u"No alert is open."_s;
    QStringList titles;
    for (const Alert& alert : open)
        titles.append(alert.finding.title);
    for (const AlertEvent& event : events) {
        if (event.turn != AlertTurn::Ended)
            titles.removeAll(event.alert.finding.title);
    }
    titles.removeDuplicates();
    const QString advice = u"\"ringctl health\" and the window say what helps."_s;
    return titles.isEmpty() ? advice : u"Still open: %1. %2"_s.arg(titles.join("; "_L1), advice);
}

QString chatMessage(AlertFormat format, const AlertOrigin& origin, const QList<AlertEvent>& events,
                    const QList<Alert>& open)
{
    const QList<ChatItem> items = chatItemsOf(events);
    QString text;
    qsizetype told = 0;
    for (; told < items.size() && text.size() < mostChatCharacters; ++told) {
        for (const QString& line : chatLinesOf(items.at(told), origin.cluster))
            text += chatEscaped(format, line) + u'\n';
    }
    if (told < items.size())
        text += u"%1 more alerts began or ended.\n"_s.arg(items.size() - told);
    return text + chatEscaped(format, u"%1 Sent by %2."_s.arg(chatSummary(events, open), origin.node));
}

// ---- Alertmanager ---------------------------------------------------------------------------------------

// The labels are those of the shipped rule RingmasterFinding, and name no sender, so Alertmanager joins the
// copies from several nodes.
QJsonObject alertmanagerEntry(const AlertOrigin& origin, const Alert& alert, const QDateTime& end)
{
    const Finding& finding = alert.finding;
    QJsonObject labels{{u"alertname"_s, u"RingmasterFinding"_s},
                       {u"cluster"_s, origin.cluster},
                       {u"code"_s, finding.code.text()},
                       {u"severity"_s, textOf(finding.severity)}};
    if (!alert.subject.isEmpty())
        labels.insert("subject"_L1, alert.subject);
    const QJsonObject annotations{
        {u"summary"_s, finding.title},
        {u"description"_s, QString(finding.effect + u' ' + finding.remedy.advice).trimmed()}};
    QJsonObject entry{{u"labels"_s, labels},
                      {u"annotations"_s, annotations},
                      {u"endsAt"_s, end.toUTC().toString(Qt::ISODate)}};
    // Another node's clock may have given the start, and Alertmanager refuses one after the end.
    if (finding.since.isValid() && finding.since <= end)
        entry.insert("startsAt"_L1, finding.since.toUTC().toString(Qt::ISODate));
    return entry;
}

QJsonArray alertmanagerEntries(const AlertOrigin& origin, const QList<AlertEvent>& events,
                               const QList<Alert>& open, const QDateTime& expiry)
{
    QJsonArray entries;
    for (const AlertEvent& event : events) {
        Alert ended = event.alert;
        if (event.turn == AlertTurn::Worsened)
            ended.finding.severity = FindingSeverity::Warning;
        if (event.turn != AlertTurn::Began)
            entries.append(alertmanagerEntry(origin, ended, event.time));
    }
    for (const Alert& alert : open)
        entries.append(alertmanagerEntry(origin, alert, expiry));
    return entries;
}

} // namespace

QByteArray alertMessage(const AlertTargets& targets, const AlertOrigin& origin,
                        const QList<AlertEvent>& events, const QList<Alert>& open, const QDateTime& expiry)
{
    if (targets.format == AlertFormat::Alertmanager)
        return QJsonDocument(alertmanagerEntries(origin, events, open, expiry))
            .toJson(QJsonDocument::Compact);
    return chatBody(targets, chatMessage(targets.format, origin, events, open));
}

QByteArray alertTestMessage(const AlertTargets& targets, const AlertOrigin& origin, const QDateTime& expiry)
{
    const QString text =
        u"Test: the alerts of %1 arrive here. Sent by %2."_s.arg(origin.cluster, origin.node);
    if (targets.format != AlertFormat::Alertmanager)
        return chatBody(targets, chatEscaped(targets.format, text));
    const QJsonObject labels{{u"alertname"_s, u"RingmasterTest"_s},
                             {u"cluster"_s, origin.cluster},
                             {u"severity"_s, textOf(FindingSeverity::Warning)}};
    const QJsonObject entry{{u"labels"_s, labels},
                            {u"annotations"_s, QJsonObject{{u"summary"_s, text}}},
                            {u"endsAt"_s, expiry.toUTC().toString(Qt::ISODate)}};
    return QJsonDocument(QJsonArray{entry}).toJson(QJsonDocument::Compact);
}

} // namespace ringmaster
