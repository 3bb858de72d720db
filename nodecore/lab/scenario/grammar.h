// SPDX-License-Identifier: GPL-3.0-or-later
// The grammar of one statement of a .ring script: a table of phrases, and the matching of a line against it.
#pragma once

#include "nodecore/lab/scenario/script.h"

#include <expected>

namespace ringmaster::scenario {

struct SyntaxError {
    qsizetype column = 1; // from 1
    QString message;
};

// Parses a line with an action, a "wait" or an "expect". Leaves Statement::line at 0.
std::expected<Statement, SyntaxError> statementFrom(const QString& line);

// Parses a line such as "key balance counter".
std::expected<ScriptKey, SyntaxError> keyFrom(const QString& line);
// The word with which a script declares a key of this kind.
QString kindWord(KeyKind kind);

// Returns the node's name as a script has to write it: in quotes if it would be taken for a role.
QString nodeWord(const QString& name);

} // namespace ringmaster::scenario
