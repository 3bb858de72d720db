// SPDX-License-Identifier: GPL-3.0-or-later
// Generates manual pages in man(7) format; "man -l -" shows them.
#pragma once

#include "app/common/text/program_text.h"

namespace ringmaster::cli {

QString manualPage(const ProgramText& program); // with all its commands
QString manualPage(const ProgramText& program, const CommandText& command);

} // namespace ringmaster::cli
