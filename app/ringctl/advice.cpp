// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/advice.h"

#include "app/ringctl/all_commands.h"
#include "app/ringctl/cluster_choice.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/servers/ssh/shell_words.h"

#include <QRegularExpression>

#include <algorithm>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// Returns the command with the longest name that the words begin with; null if there is none.
const Command* commandBeginning(const QString& words)
{
    const Command* longest = nullptr;
    for (const Command& command : allCommands()) {
        const bool matches = (words + u' ').startsWith(command.name + u' ');
        if (matches && (longest == nullptr || command.name.size() > longest->name.size()))
            longest = &command;
    }
    return longest;
}

// Returns the options that make the advised command act on the cluster of `in`. rest: what follows its name.
QString optionsFor(const Command& advised, const QString& rest, const Invocation& in)
{
    static const QRegularExpression needsNone(u"^[^\"\\n]* --(dir|url|on|help)\\b"_s);
    static const QRegularExpression argument(u"^ [^ -]"_s);
    if (needsNone.match(rest).hasMatch() || advised.name == u"cluster list")
        return {};
    const bool isNamed = in.isSet(u"url"_s) || in.isSet(u"dir"_s);
    if (advised.asksNodes || advised.name == u"health")
        return isNamed ? in.clusterOptions() : QString();
    if (!advised.name.startsWith(u"cluster ") || !isNamed)
        return {};
    const bool makesCluster = advised.name == u"cluster adopt" ||
                              (advised.name == u"cluster start" && !argument.match(rest).hasMatch());
    if (in.isSet(u"dir"_s) || !makesCluster)
        return in.clusterOptions();
    const QString folder = folderWith(in.nodes);
    return folder.isEmpty() ? QString() : u" --dir "_s + shellQuoted(folder);
}

// Returns the advice for a stopped node of a local cluster whose other nodes run; otherwise adviceToStart().
QString adviceForSilentNode(const QUrl& url)
{
    const QString folder = folderWith({url});
    QStringList running;
    for (const RunningNode& node : runningNodes()) {
        if (node.clusterFolder() == folder)
            running.append(node.name);
    }
    const auto file = running.isEmpty() ? std::nullopt : ClusterFile::read(folder).value_or(std::nullopt);
    for (const ClusterFile::Node& node : file ? file->nodes : QList<ClusterFile::Node>()) {
        if (node.isDone || running.contains(node.name) || QUrl(u"http://"_s + node.http).port() != url.port())
            continue;
        const QString dir = u"--dir "_s + shellQuoted(folder);
        return u"%1 is not running, but other nodes of its cluster are. To ask them, add %2. Or start %1 with \"ringctl cluster start %1 %2\"."_s
            .arg(node.name, dir);
    }
    return adviceToStart();
}

} // namespace

QString withClusterOptions(QString message, const Invocation& in)
{
    if (in.nodes.size() == 1 && message.contains(adviceToStart()))
        message.replace(adviceToStart(), adviceForSilentNode(in.nodes.first()));
    static const QRegularExpression advice(u"(?<![\\w/])ringctl ([a-z][a-z -]*)"_s);
    if (in.arguments.value(0).contains(advice))
        return message; // it may quote this key
    for (auto found = advice.match(message); found.hasMatch();) {
        qsizetype end = found.capturedStart(1);
        if (const Command* advised = commandBeginning(found.captured(1))) {
            end += advised->name.size();
            const QString options = optionsFor(*advised, message.mid(end), in);
            message.insert(end, options);
            end += options.size();
        }
        found = advice.match(message, end);
    }
    return message;
}

} // namespace ringmaster::ctl
