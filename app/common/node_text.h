// SPDX-License-Identifier: GPL-3.0-or-later
// What ringnode says of itself.
#pragma once

#include "app/common/text/program_text.h"

namespace ringmaster::cli {

// The source of ringnode's help, manual page and shell completion.
ProgramText nodeText();

} // namespace ringmaster::cli
