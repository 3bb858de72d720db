// SPDX-License-Identifier: GPL-3.0-or-later
// Formats the text that --help prints.
#pragma once

#include "app/common/text/program_text.h"

namespace ringmaster::cli {

// Breaks text into lines of at most `columns` characters, indented by `indent`. Longer words are not split.
QString wrapped(const QString& text, qsizetype columns, qsizetype indent = 0);

// The help of the program, of one command, and of a group of commands. None ends with a line feed.
QString helpOf(const ProgramText& program, qsizetype columns);
QString helpOf(const ProgramText& program, const CommandText& command, qsizetype columns);
// word: the first word of the group's commands, such as "cluster".
QString helpOfGroup(const ProgramText& program, const QString& word, qsizetype columns);

} // namespace ringmaster::cli
