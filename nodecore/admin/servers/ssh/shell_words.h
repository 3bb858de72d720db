// SPDX-License-Identifier: GPL-3.0-or-later
// Words of a POSIX shell's command line.
#pragma once

#include <QString>
#include <QStringList>

namespace ringmaster {

// Returns text that a POSIX shell reads as exactly this one word, whatever it contains, except NUL, which no
// argument can contain. Not for the first word of a command: see shellCommand().
QString shellQuoted(const QString& word);
// The words, each quoted if necessary.
QString shellCommand(const QStringList& words);
// A line that sets the variable to exactly this text.
QString shellVariable(const char* name, const QString& value);

} // namespace ringmaster
