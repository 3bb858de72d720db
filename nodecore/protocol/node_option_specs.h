// SPDX-License-Identifier: GPL-3.0-or-later
// The options of ringnode, with their help and their defaults. ringnode's parser, --help, the manual page and
// the window's form are made from this list.
#pragma once

#include <QList>
#include <QString>

namespace ringmaster {

struct OptionSpec {
    QString name;     // "read-quorum"
    QString argument; // "R"; empty for a switch, whose value is "true" if none is given
    QString help;     // names the default as "(default 64)" or "(default: none)"
};

struct OptionGroup {
    QString title;
    QList<OptionSpec> specs;
};

// All options except --check, --help and --version. The first group has those that most nodes need.
QList<OptionGroup> nodeOptionGroups();
// The same options in one list.
const QList<OptionSpec>& nodeOptionSpecs();
// --discover and the options that depend on it.
const QList<OptionSpec>& discoverySpecs();

} // namespace ringmaster
