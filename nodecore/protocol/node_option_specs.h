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

// All options except --help and --version.
const QList<OptionSpec>& nodeOptionSpecs();
// --discover and the options that depend on it.
const QList<OptionSpec>& discoverySpecs();

} // namespace ringmaster
