// SPDX-License-Identifier: GPL-3.0-or-later
// Reads .ring scripts; resources/manual/reference/scenario-language.md describes the format. The input is
// untrusted, and everything is bounded.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/lab/scenario/script.h"

namespace ringmaster::scenario {

inline constexpr qsizetype maxScriptBytes = 256 * 1024;
inline constexpr qsizetype maxLineLength = 1000; // characters; also of a sentence that takes several lines
inline constexpr qsizetype maxStatements = 1000;

// Fails with TooLarge, or with Malformed and a message such as "a.ring:3:8: expected a node, but the line
// ends". name: begins the messages, and is the title of a script that has none.
[[nodiscard]] Result<Script> parseScript(const QByteArray& text, const QString& name);

// Reads and parses a regular file. Fails with Absent if it cannot be read.
[[nodiscard]] Result<Script> readScript(const QString& path);

} // namespace ringmaster::scenario
