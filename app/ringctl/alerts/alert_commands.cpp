// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/alerts/alert_commands.h"

#include "app/common/file_bytes.h"
#include "app/common/value_reader.h"
#include "app/ringctl/access/password_prompt.h"
#include "app/ringctl/advice.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/client/alerts/alert_client.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// Calls start(alerts, context, callback), and waits for the answer.
template <class T, class Start>
ClientResult<T> awaitAlertCall(const Invocation& in, Start start)
{
    NodeClient cluster(in.nodes);
    AlertClient alerts(cluster);
    return await<T>([&](QObject* context, auto done) { start(alerts, context, std::move(done)); });
}

QString localAlertTime(const QDateTime& time)
{
    return time.toLocalTime().toString(u"yyyy-MM-dd HH:mm");
}

// opening: a sentence without its full stop.
QStringList alertChannelLines(const QString& opening, const AlertChannel& channel)
{
    QStringList lines{channel.lastSent.isValid()
                          ? u"%1; the last one at %2."_s.arg(opening, localAlertTime(channel.lastSent))
                          : opening + u'.'};
    if (!channel.url.isEmpty())
        lines.append(u"  "_s + channel.url.toString(QUrl::FullyEncoded));
    if (!channel.problem.isEmpty())
        lines.append(u"  Sending fails: %1."_s.arg(shown(channel.problem.toUtf8())));
    return lines;
}

QStringList alertStatusLines(const AlertStatus& status)
{
    if (!status.webhook && !status.heartbeat)
        return {u"Alerts are off. \"ringctl alerts set\" turns them on."_s};
    QStringList lines;
    if (status.webhook) {
        const QString format = status.name.isEmpty() ? QString() : u" (%1)"_s.arg(titleOf(status.format));
        lines += alertChannelLines(u"Alerts go to "_s + shown(status.receiver().toUtf8()) + format,
                                   *status.webhook);
    } else {
        lines.append(u"No webhook is set, so nobody hears of a finding."_s);
    }
    if (status.waiting > 0)
        lines.append(u"  Not delivered yet: %1."_s.arg(counted(status.waiting, u"change"_s)));
    if (status.heartbeat)
        lines += alertChannelLines(u"A heartbeat is sent every minute"_s, *status.heartbeat);
    else
        lines.append(u"No heartbeat is set, so nobody hears if all nodes are lost."_s);
    if (status.quietUntil.isValid())
        lines.append(u"No alert begins until %1."_s.arg(localAlertTime(status.quietUntil)));
    return lines;
}

ExitCode printAlertStatus(const Invocation& in, ClientResult<AlertStatus> status)
{
    if (!status && status.error().word == ErrorWord::Malformed)
        return fail(Error{ErrorCode::Malformed, status.error().message}, in.json);
    if (!status)
        return fail(status.error(), in.json);
    for (std::optional<AlertChannel>* channel : {&status->webhook, &status->heartbeat}) {
        if (*channel && !in.isSet(u"show-urls"_s))
            (*channel)->url.clear();
    }
    if (in.json)
        printJson(toJson(*status));
    else
        print(withClusterOptions(alertStatusLines(*status).join(u'\n'), in));
    return ExitCode::Ok;
}

ExitCode showAlertsCommand(const Invocation& in)
{
    const auto status = awaitAlertCall<AlertStatus>(in, [](AlertClient& alerts, QObject* context, auto done) {
        alerts.status(context, std::move(done));
    });
    const ExitCode code = printAlertStatus(in, status);
    if (!status || !in.isSet(u"show-urls"_s))
        return code;
    const std::optional<AlertChannel>& channel = status->webhook ? status->webhook : status->heartbeat;
    if (channel && channel->url.isEmpty())
        note(u"Only an administrator sees the URLs."_s);
    return code;
}

ExitCode storeAlerts(const Invocation& in, const AlertChange& change)
{
    return printAlertStatus(
        in, awaitAlertCall<AlertStatus>(in, [&](AlertClient& alerts, QObject* context, auto done) {
            alerts.change(change, context, std::move(done));
        }));
}

Result<std::optional<QString>> alertUrlInFile(const Invocation& in, const QString& option)
{
    if (!in.isSet(option))
        return std::nullopt;
    if (in.value(option).contains("://"_L1))
        return failure(ErrorCode::Malformed,
                       u"--%1 takes a file that holds the URL, or - for the standard input."_s.arg(option));
    const Result<QByteArray> bytes = cli::bytesOfFile(in.value(option), 2 * maxAlertUrlLength);
    if (!bytes)
        return std::unexpected(bytes.error());
    if (bytes->trimmed().isEmpty())
        return failure(ErrorCode::Malformed,
                       u"The file of --%1 is empty. Nothing was changed."_s.arg(option));
    return QString::fromUtf8(*bytes);
}

Result<std::optional<QString>> typedAlertUrl(const QString& owner)
{
    return askPassword(u"URL of the %1 (hidden; empty: no change): "_s.arg(owner),
                       u"Use --webhook-file FILE or --heartbeat-file FILE."_s)
        .transform(
            [](const QString& url) { return url.trimmed().isEmpty() ? std::nullopt : std::optional(url); });
}

Result<AlertChange> alertChangeOf(const Invocation& in)
{
    AlertChange change;
    if (in.isSet(u"format"_s)) {
        change.format = valueOf<AlertFormat>(in.value(u"format"_s).toLower());
        if (!change.format)
            return failure(ErrorCode::Malformed, u"--format is slack, mattermost or alertmanager."_s);
    }
    if (in.isSet(u"name"_s))
        change.name = in.value(u"name"_s);
    const bool asks =
        !change.format && !change.name && !in.isSet(u"webhook-file"_s) && !in.isSet(u"heartbeat-file"_s);
    for (const auto& [owner, url] :
         {std::pair{u"webhook"_s, &change.webhook}, {u"heartbeat"_s, &change.heartbeat}}) {
        const auto given = asks ? typedAlertUrl(owner) : alertUrlInFile(in, owner + u"-file"_s);
        if (!given)
            return std::unexpected(given.error());
        *url = *given;
    }
    return change;
}

ExitCode setAlertsCommand(const Invocation& in)
{
    const Result<AlertChange> change = alertChangeOf(in);
    if (!change)
        return fail(change.error(), in.json);
    const ExitCode code = storeAlerts(in, *change);
    if (code == ExitCode::Ok && !in.json)
        note(u"\"ringctl alerts test\" sends a test message."_s);
    return code;
}

ExitCode turnAlertsOffCommand(const Invocation& in)
{
    const QString which = in.arguments.value(0);
    AlertChange change;
    if (in.arguments.isEmpty() || which == alert_word::webhook)
        change.webhook = QString();
    if (in.arguments.isEmpty() || which == alert_word::heartbeat)
        change.heartbeat = QString();
    if (!change.webhook && !change.heartbeat)
        return fail(Error{ErrorCode::Malformed, u"Name the webhook or the heartbeat, or nothing for both."_s},
                    in.json);
    return storeAlerts(in, change);
}

ExitCode testAlertsCommand(const Invocation& in)
{
    const auto result = awaitAlertCall<AlertTestResult>(
        in, [](AlertClient& alerts, QObject* context, auto done) { alerts.test(context, std::move(done)); });
    if (!result)
        return fail(result.error(), in.json);
    if (in.json) {
        printJson(toJson(*result));
    } else {
        for (const QString& sentence : sentencesOf(*result))
            print(shown(sentence.toUtf8()));
    }
    return result->hasPassed() ? ExitCode::Ok : ExitCode::Failed;
}

ExitCode silenceAlertsCommand(const Invocation& in)
{
    std::chrono::seconds time{0};
    if (in.arguments.first() != "off"_L1) {
        const cli::OptionValues values{{u"time"_s, {in.arguments.first(), u"DURATION"_s}}};
        cli::ValueReader reader(values);
        time = reader.duration(u"time"_s, {}, std::chrono::seconds(1), longestQuiet);
        if (const std::optional<Error>& error = reader.error())
            return fail(*error, in.json);
    }
    return printAlertStatus(
        in, awaitAlertCall<AlertStatus>(in, [time](AlertClient& alerts, QObject* context, auto done) {
            alerts.silence(time, context, std::move(done));
        }));
}

Command alertsSetCommand()
{
    return {
        .name = u"alerts set"_s,
        .arguments = {},
        .summary = u"Let the nodes send alerts to Slack, Mattermost or Alertmanager."_s,
        .help = u"The URLs are secrets, so they are no arguments. Without options, ringctl asks for them on "
                "the terminal. What you do not name stays as it is. Needs the role admin."_s,
        .options = {{u"webhook-file"_s,
                     u"A file with the URL that gets the alerts; - is the standard input."_s, u"FILE"_s},
                    {u"heartbeat-file"_s,
                     u"A file with a URL that the nodes call every minute. Its service tells you when the "
                     "calls stop."_s,
                     u"FILE"_s},
                    {u"format"_s, u"slack, mattermost or alertmanager. Default: what the URL suggests."_s,
                     u"FORMAT"_s},
                    {u"name"_s, u"What readers see in place of the URL, such as \"the team's chat\"."_s,
                     u"TEXT"_s}},
        .run = setAlertsCommand};
}

} // namespace

QList<Command> alertCommands()
{
    return {{.name = u"alerts"_s,
             .arguments = {},
             .summary = u"Show where the nodes send alerts, and whether they arrive."_s,
             .help = {},
             .options = {{u"show-urls"_s, u"Also print the secret URLs. Needs the role admin."_s}},
             .run = showAlertsCommand},
            alertsSetCommand(),
            {.name = u"alerts test"_s,
             .arguments = {},
             .summary = u"Let the cluster send a test message and a heartbeat."_s,
             .help = u"Exit code 1 if one of them is not delivered. Needs the role operator."_s,
             .options = {},
             .run = testAlertsCommand},
            {.name = u"alerts quiet"_s,
             .arguments = u"DURATION"_s,
             .argumentCount = 1,
             .summary = u"Let no alert begin for a time, such as 2h; \"off\" ends the silence."_s,
             .help = u"At most 7d. Ends and heartbeats are still sent, and so is, afterwards, what still "
                     "holds. Needs the role operator."_s,
             .options = {},
             .run = silenceAlertsCommand},
            {.name = u"alerts off"_s,
             .arguments = u"[webhook|heartbeat]"_s,
             .summary = u"Remove the URL of the webhook or of the heartbeat, or both."_s,
             .help = u"Needs the role admin."_s,
             .options = {},
             .run = turnAlertsOffCommand,
             .optionalCount = 1}};
}

} // namespace ringmaster::ctl
