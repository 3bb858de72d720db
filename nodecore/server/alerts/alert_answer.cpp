// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_answer.h"

#include "nodecore/base/json_document.h"

#include <QLocale>

#include <algorithm>
#include <array>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct AlertCause {
    int status;       // below 10: the first digit
    const char* path; // a part of the URL's path
    const char* body; // a part of the body, in lower case
    const char* cause;
};

// The first row that fits counts. Healthchecks answers with 200 also when it ignores a ping, and Uptime Kuma
// shows its page for each path that it does not know.
constexpr auto alertCauses = std::to_array<AlertCause>({
    {2, "", "ok (not found)", "it does not know this check"},
    {2, "", "ok (rate limited)", "it ignores the request as one too many"},
    {2, "", "<title>uptime kuma", "this is a page of Uptime Kuma, and not a monitor's push URL"},
    {3, "", "", "the nodes follow no redirect; give the URL that it leads to"},
    {400, "", "https port", "the URL must begin with https://"},
    {400, "", "https server", "the URL must begin with https://"},
    {400, "", "api key", "the key in the URL may be wrong or revoked"},
    {400, "", "invalid url", "the URL may be incomplete"},
    {400, "/api/webhooks/", "", "Discord needs /slack at the end of the URL"},
    {400, "/hooks/", "", "the webhook may be deleted, or the format wrong"},
    {400, "", "", "the format or the URL may be wrong"},
    {401, "/api/v2/alerts", "", "the user and the password in the URL may be missing or wrong"},
    {403, "", "action_prohibited", "an administrator of the chat forbids such messages"},
    {404, "/api/push/", "", "the monitor may be paused or deleted"},
    {404, "/api/v2/alerts", "", "Alertmanager may be served under another path"},
    {4, "", "channel_is_archived", "the channel is archived"},
    {4, "", "channel_not_found", "the channel is deleted"},
    {401, "", "", "the URL or its password may be wrong or revoked"},
    {403, "", "", "the URL may be wrong or revoked, or this server's address blocked"},
    {404, "", "", "the URL may be wrong or revoked"},
    {410, "", "", "the URL may be wrong or revoked"},
    {405, "", "", "the URL may be that of a page, or of another kind of receiver"},
    {407, "", "", "the proxy wants a user and a password"},
    {422, "", "", "the format may be wrong"},
    {429, "", "", "it gets too many requests"},
    {501, "/hooks/", "", "incoming webhooks may be turned off"},
    {5, "", "", "the service may be down or overloaded"},
});

// Returns an empty text if the receiver has accepted the request.
QString problemOfAlertAnswer(const AlertAnswer& answer, const QUrl& url)
{
    const QByteArray body = answer.body.trimmed().toLower();
    const auto* const known = std::ranges::find_if(alertCauses, [&](const AlertCause& each) {
        return (each.status == answer.status || each.status == answer.status / 100) &&
               url.path().contains(QLatin1StringView(each.path)) && body.contains(each.body);
    });
    const QString answers = u"the receiver answers with status %1"_s.arg(answer.status);
    if (known != alertCauses.end())
        return answers + u": "_s + QLatin1StringView(known->cause);
    if (answer.status / 100 != 2)
        return answers;
    constexpr qsizetype longestVerdict = 100;
    const bool refuses = (body.size() <= longestVerdict && body.contains("not found")) ||
                         documentFrom(body)["ok"_L1] == QJsonValue(false);
    return refuses ? answers + u", but refuses in its text: the URL may be wrong or revoked"_s : QString();
}

// RFC 9110, 5.6.7 has three forms, which all begin with the day of the week.
QDateTime timeInHttpField(const QByteArray& field)
{
    const QString text = QString::fromLatin1(field).simplified().section(u' ', 1).remove(" GMT"_L1);
    for (const QString& form :
         {u"d MMM yyyy HH:mm:ss"_s, u"dd-MMM-yy HH:mm:ss"_s, u"MMM d HH:mm:ss yyyy"_s}) {
        const QDateTime read = QLocale::c().toDateTime(text + u" Z"_s, form + u" t"_s);
        if (read.isValid())
            return read.addYears(form.contains("yyyy"_L1) ? 0 : 100); // Qt takes two digits as 19xx
    }
    return {};
}

} // namespace

AlertOutcome alertOutcomeOf(const AlertAnswer& answer, const QUrl& url, const QDateTime& time)
{
    AlertOutcome outcome{.problem = problemOfAlertAnswer(answer, url),
                         .receiversTime = timeInHttpField(answer.date)};
    if (outcome.problem.isEmpty())
        return outcome;
    const QDateTime now = outcome.receiversTime.isValid() ? outcome.receiversTime : time;
    const QDateTime end = timeInHttpField(answer.retryAfter);
    const double seconds =
        end.isValid() ? static_cast<double>(now.secsTo(end)) : answer.retryAfter.toDouble();
    if (seconds > 0)
        outcome.pause = std::chrono::ceil<std::chrono::seconds>(std::min<std::chrono::duration<double>>(
            std::chrono::duration<double>(seconds), longestAlertPause));
    return outcome;
}

} // namespace ringmaster
