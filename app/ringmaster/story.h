// SPDX-License-Identifier: GPL-3.0-or-later
// "ringmaster --present STORY". Both functions return the program's exit code, and end the story's nodes,
// also after Ctrl+C.
#pragma once

#include "app/ringmaster/arguments.h"

namespace ringmaster {

int presentStory(const scenario::Script& story, const Theme& theme);
// Returns 1 if the story fails, or a file cannot be written.
int saveStory(const scenario::Script& story, Theme& theme, const Screenshot& wanted);

} // namespace ringmaster
