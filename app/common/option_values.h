// SPDX-License-Identifier: GPL-3.0-or-later
// Collects a program's options from the command line, the environment and a file, and merges them by
// precedence. The values stay text; value_reader.h interprets them.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/protocol/node_option_specs.h"

#include <QMap>
#include <QString>
#include <QStringList>

#include <optional>

namespace ringmaster::cli {

struct OptionValue {
    QString text;
    // The source of the value, for messages: "--http", "RINGNODE_HTTP", "node.conf:3: http".
    QString where;
};

// By option name; holds known options only.
using OptionValues = QMap<QString, OptionValue>;

// The next two functions fail with Malformed at the first unknown option, missing value, repeated option or
// unexpected text.
//
// Accepts "--name value" and "--name=value".
[[nodiscard]] Result<OptionValues> optionsFromArguments(const QStringList& arguments,
                                                        const QList<OptionSpec>& known);
// content: lines of the form "key = value". A # at the start of a line or after a space begins a comment.
// fileName: for error messages.
[[nodiscard]] Result<OptionValues> optionsFromFile(const QString& content, const QString& fileName,
                                                   const QList<OptionSpec>& known);
// Reads PREFIX_READ_QUORUM for "read-quorum", and so on. Variables with the prefix that match no option are
// added to `unknown` and are not an error: another program may have set them.
OptionValues optionsFromEnvironment(const QMap<QString, QString>& environment, const QString& prefix,
                                    const QList<OptionSpec>& known, QStringList* unknown);

// If several maps hold an option, the first map wins.
OptionValues mergedOptions(const QList<OptionValues>& byPrecedence);

} // namespace ringmaster::cli
