// SPDX-License-Identifier: GPL-3.0-or-later
// The options of ringnode and their help texts.
#pragma once

#include "app/common/option_values.h"
#include "app/common/text/program_text.h"

namespace ringmaster::cli {

// All options except --help and --version.
const QList<OptionSpec>& nodeOptionSpecs();
// --discover and the options that depend on it.
const QList<OptionSpec>& discoverySpecs();

// The source of ringnode's help, manual page and shell completion.
ProgramText nodeText();

} // namespace ringmaster::cli
