// SPDX-License-Identifier: GPL-3.0-or-later
// The standard streams: descriptors 0, 1 and 2.
#pragma once

#include <QString>

namespace ringmaster::cli {

// Call this first in main(). If a standard stream was closed by the parent (`<&-`), the next file or socket
// that the program opens would get its number and receive output meant for the terminal. This function opens
// /dev/null in its place, in the wrong direction: reading the standard input and writing the outputs still
// fail.
void occupyStandardStreams();

// Prints the answer to --help or --version. Returns false, and prints the reason on standard error, if the
// standard output cannot be written.
[[nodiscard]] bool printAnswer(const QString& answer);

} // namespace ringmaster::cli
