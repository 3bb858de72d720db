// SPDX-License-Identifier: GPL-3.0-or-later
// Formats the text that --help prints.
#pragma once

#include "app/common/text/program_text.h"

#include <optional>

namespace ringmaster::cli {

// Breaks text into lines of at most `columns` characters, indented by `indent`. Longer words are not split.
QString wrapped(const QString& text, qsizetype columns, qsizetype indent = 0);

// No help ends with a line feed.

// The first help of a program with commands: its examples and its topics.
QString overviewOf(const ProgramText& program, qsizetype columns);
// All commands, options and exit codes of the program.
QString helpOf(const ProgramText& program, qsizetype columns);
QString helpOf(const ProgramText& program, const CommandText& command, qsizetype columns);
// topic: that of a group, "options" or "all". Returns nothing for any other word.
std::optional<QString> helpOfTopic(const ProgramText& program, const QString& topic, qsizetype columns);
// word: the first word of the group's commands, such as "cluster".
QString helpOfGroup(const ProgramText& program, const QString& word, qsizetype columns);

} // namespace ringmaster::cli
