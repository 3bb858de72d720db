// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl's standard output. It remembers the first failed write, so that an incomplete report or export does
// not exit with 0.
#pragma once

#include "app/ringctl/parts/exit_code.h"

#include <QByteArray>
#include <QString>

namespace ringmaster::ctl {

// Buffers bytes; flushOutput() writes them.
void writeOutput(const QByteArray& bytes);
// Returns false if this or an earlier write failed.
bool flushOutput();
bool outputFailed();
// True if the output is a pipe whose reader has gone. Writes nothing.
bool hasReaderGone();
// The first error, such as "No space left on device"; empty if there is none. The caller reports the error:
// finishOutput() does not print it again.
QString outputProblem();

// Flushes the output and returns the program's exit code: `code`, or Failed instead of Ok if a write failed.
// Prints the error, unless the reader closed the pipe, as in "ringctl keys | head".
ExitCode finishOutput(ExitCode code);

} // namespace ringmaster::ctl
