// SPDX-License-Identifier: GPL-3.0-or-later
// The options of ringnode and their help texts.
#pragma once

#include "app/cli/option_values.h"
#include "app/cli/text/program_text.h"

namespace ringmaster::cli {

// All options except --help and --version.
const QList<OptionSpec>& nodeOptionSpecs();

// The source of ringnode's help, manual page and shell completion.
ProgramText nodeText();

} // namespace ringmaster::cli
