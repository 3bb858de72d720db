// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/advice.h"

#include "app/ringctl/all_commands.h"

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

bool takesClusterOf(const Command& advised, const Invocation& in)
{
    if (advised.asksNodes)
        return true;
    const bool makesCluster = advised.name == u"cluster start" || advised.name == u"cluster adopt";
    const bool isOnProcesses = advised.name.startsWith(u"cluster ") && advised.name != u"cluster list";
    return isOnProcesses && (in.isSet(u"dir"_s) || !makesCluster);
}

} // namespace

QString withClusterOptions(QString message, const Invocation& in)
{
    static const QRegularExpression advice(u"(?<![\\w/])ringctl ([a-z][a-z -]*)"_s);
    static const QRegularExpression needsNone(u"^[^\"\\n]* --(dir|url|on|help)\\b"_s);
    if (!in.isSet(u"url"_s) && !in.isSet(u"dir"_s))
        return message;
    for (auto found = advice.match(message); found.hasMatch();) {
        const qsizetype words = found.capturedStart(1);
        const Command* advised = commandBeginning(found.captured(1));
        if (advised != nullptr && takesClusterOf(*advised, in) &&
            !needsNone.match(message.mid(words)).hasMatch())
            message.insert(words + advised->name.size(), in.clusterOptions());
        found = advice.match(message, words);
    }
    return message;
}

} // namespace ringmaster::ctl
