// SPDX-License-Identifier: GPL-3.0-or-later
// The table of all ringctl commands, and the description made from it for help, manual and completion.
#pragma once

#include "app/common/text/program_text.h"
#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

const QList<Command>& allCommands();
// The options that every command accepts: --url, those for credentials, --json, --help.
QList<QCommandLineOption> commonOptions();
// The command's own options and the common ones. Only a command that asks no nodes may give a common name
// another meaning.
QList<QCommandLineOption> optionsOf(const Command& command);

const cli::ProgramText& ringctlText();

} // namespace ringmaster::ctl
