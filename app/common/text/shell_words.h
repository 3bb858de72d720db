// SPDX-License-Identifier: GPL-3.0-or-later
// Splits an incomplete shell command line into words.
#pragma once

#include <QStringList>

namespace ringmaster::cli {

// Returns the words without quotes and backslashes. The last word is the incomplete one; after a blank it is
// empty. Variables and patterns ($HOME, *.csv) are not expanded.
QStringList shellWords(const QString& line);

} // namespace ringmaster::cli
