// SPDX-License-Identifier: GPL-3.0-or-later
// The examples in ringctl's help. tests/cluster/usage/help_examples_test.py runs each of them; those that
// need servers run in tests/cluster/servers/examples_test.py.
#pragma once

#include <QMap>
#include <QStringList>

namespace ringmaster::ctl {

// For "ringctl --help". Each is also an example of its command.
QStringList firstExamples();
// commands: the names of all commands, such as "cluster start".
QMap<QString, QStringList> examplesByCommand(const QStringList& commands);

} // namespace ringmaster::ctl
