// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/health/local_health.h"

#include "app/common/file_bytes.h"
#include "app/common/option_values.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/io/os/process_table.h"

#include <QDir>
#include <QEventLoop>
#include <QJsonArray>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr int localHealthTimeoutMs = 3000;
constexpr qint64 longestNodeConfig = qint64{1024} * 1024;

// The certificate is not verified: it need not name a loopback address, and the request carries no secret.
bool answersAsHealthy(const QString& scheme, const QString& address)
{
    QUrl url(u"%1://%2/health"_s.arg(scheme, address));
    if (url.host() == "0.0.0.0"_L1 || url.host() == "::"_L1)
        url.setHost(u"127.0.0.1"_s);
    QNetworkAccessManager network;
    network.setProxy(QNetworkProxy::NoProxy);
    network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    network.setTransferTimeout(localHealthTimeoutMs);
    QNetworkReply* reply = network.get(QNetworkRequest(url));
    reply->ignoreSslErrors();
    QEventLoop loop;
    QObject::connect(reply, &QNetworkReply::finished, &loop, &QEventLoop::quit);
    loop.exec();
    return reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt() == 200;
}

// Reads them as ringnode has read them. Empty if the process has none that a node would accept.
cli::OptionValues optionsOfProcess(const ListedProcess& process)
{
    QStringList arguments = process.arguments.mid(1);
    if (arguments.endsWith(QString()))
        arguments.removeLast(); // the end of the last argument
    const Result<cli::OptionValues> fromArguments = cli::optionsFromArguments(arguments, nodeOptionSpecs());
    if (!fromArguments)
        return {};
    QMap<QString, QString> variables;
    for (const QByteArray& bytes : process.environment) {
        const QString entry = QString::fromUtf8(bytes);
        variables.insert(entry.section(u'=', 0, 0), entry.section(u'=', 1));
    }
    QStringList unknown;
    const cli::OptionValues given = cli::mergedOptions(
        {*fromArguments, cli::optionsFromEnvironment(variables, u"RINGNODE"_s, nodeOptionSpecs(), &unknown)});
    if (!given.contains(u"config"_s))
        return given;
    const QString path = QDir(process.workingFolder).absoluteFilePath(given.value(u"config"_s).text);
    const Result<cli::OptionValues> fromFile =
        cli::bytesOfFile(path, longestNodeConfig).and_then([&path](const QByteArray& bytes) {
            return cli::optionsFromFile(QString::fromUtf8(bytes), path, nodeOptionSpecs());
        });
    return cli::mergedOptions({given, fromFile.value_or(cli::OptionValues())});
}

} // namespace

ExitCode checkLocalNodes(const Invocation& in)
{
    QJsonArray listed;
    QStringList lines;
    bool allServe = true;
    for (const ListedProcess& process : processesNamed("ringnode")) {
        const cli::OptionValues options = optionsOfProcess(process);
        if (options.isEmpty() || hasAnotherNetwork(process.pid))
            continue;
        const QString name = options.value(u"name"_s, {u"Process %1"_s.arg(process.pid), {}}).text;
        const QString address = options.value(u"http"_s, {u"127.0.0.1:8101"_s, {}}).text;
        const bool serves =
            answersAsHealthy(options.contains(u"tls-cert"_s) ? u"https"_s : u"http"_s, address);
        allServe = allServe && serves;
        listed.append(QJsonObject{
            {u"name"_s, name}, {u"pid"_s, process.pid}, {u"address"_s, address}, {u"serving"_s, serves}});
        lines.append((serves ? u"%1 serves at %2."_s : u"%1 does not serve at %2."_s).arg(name, address));
    }
    lines.sort();
    if (in.json)
        printJson({{u"nodes"_s, listed}});
    else
        print(lines.isEmpty() ? u"No ringnode runs here."_s : lines.join(u'\n'));
    return allServe && !lines.isEmpty() ? ExitCode::Ok : ExitCode::Failed;
}

} // namespace ringmaster::ctl
