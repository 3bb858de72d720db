// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/status_watch.h"

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/standard_output.h"

#include <QJsonDocument>
#include <QTime>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds reportInterval{1};

QJsonObject jsonOf(const ClientResult<StatusReport>& report)
{
    if (report)
        return report->json();
    return {{u"error"_s, report.error().word.text()}, {u"message"_s, report.error().message}};
}

} // namespace

// Ctrl-C ends the program at once: there is nothing to clean up.
ExitCode watchStatus(const Invocation& in, const std::function<ClientResult<StatusReport>()>& fetch)
{
    const bool redraws = !in.json && in.isOnTerminal;
    std::optional<QString> lastFingerprint;
    while (flushOutput()) {
        const auto report = fetch();
        const QString text = report ? report->text(in) : report.error().message;
        const QString fingerprint = report ? report->fingerprint() : report.error().word.text();
        const QString time = QTime::currentTime().toString(u"hh:mm:ss"_s);
        if (redraws)
            redraw(text + u"\n\n"_s + time + u", Ctrl-C quits"_s);
        else if (fingerprint != lastFingerprint && in.json)
            printRaw(QJsonDocument(jsonOf(report)).toJson(QJsonDocument::Compact) + '\n');
        else if (fingerprint != lastFingerprint)
            print((lastFingerprint ? u"\n"_s : QString()) + time + u' ' + text);
        lastFingerprint = fingerprint;
        flushOutput();
        pauseFor(reportInterval);
    }
    return ExitCode::Ok;
}

} // namespace ringmaster::ctl
