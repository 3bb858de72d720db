// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/node_text.h"

#include "nodecore/base/build.h"
#include "nodecore/protocol/node_option_specs.h"

namespace ringmaster::cli {

ProgramText nodeText()
{
    ProgramText text;
    text.name = QStringLiteral("ringnode");
    text.version = releaseVersion();
    text.summary = QStringLiteral("one node of a Ringmaster cluster.");
    text.usage = QStringLiteral("--name NAME --data DIR [options]");
    text.help =
        QStringLiteral("Options may also be set in the environment (RINGNODE_READ_QUORUM=2) and in the "
                       "--config file (read-quorum = 2). The command line overrides the environment, and the "
                       "environment overrides the file.\nThe log goes to standard error, one line per event. "
                       "The first SIGTERM or SIGINT stops the node after it has answered the requests in "
                       "progress, the second one immediately, with exit code 143 or 130.");
    for (const OptionGroup& group : nodeOptionGroups()) {
        for (const OptionSpec& spec : group.specs)
            text.options.append(
                {.names = {spec.name}, .argument = spec.argument, .help = spec.help, .group = group.title});
    }
    const auto addAction = [&text](const QString& name, const QString& help) {
        text.options.append({.names = {name},
                             .argument = {},
                             .help = help,
                             .group = QStringLiteral("Instead of running a node")});
    };
    addAction(
        QStringLiteral("check"),
        QStringLiteral(
            "only check the options, files and addresses, and show the version and the peer protocols"));
    addAction(QStringLiteral("help"), QStringLiteral("show this help"));
    addAction(QStringLiteral("version"), QStringLiteral("show the version"));
    text.exitCodes = {
        {0, QStringLiteral("stopped by SIGTERM or SIGINT")},
        {1, QStringLiteral("a failure without a code of its own")},
        {2, QStringLiteral("invalid command line, environment, configuration file or TLS files")},
        {3, QStringLiteral(
                "the data folder cannot be used: it is damaged, belongs to another node or cluster, comes "
                "from a newer version, is in use by another process, or its disk is full; the data is "
                "unchanged")},
        {4, QStringLiteral(
                "the node cannot listen on an address: it is in use, or not an address of this machine")},
        {5, QStringLiteral("the disk failed, or the store was deleted, while the node ran; a failed disk "
                           "keeps the writes acknowledged before")},
        {6, QStringLiteral("no member accepts the node: its name is taken, the cluster is another one, or "
                           "the settings differ")},
        {7, QStringLiteral("the node was removed from its cluster and has handed over its data; --rejoin "
                           "lets it join again")}};
    return text;
}

} // namespace ringmaster::cli
