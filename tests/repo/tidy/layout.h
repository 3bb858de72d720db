// SPDX-License-Identifier: GPL-3.0-or-later
// What must hold for the tree as a whole.
#pragma once

#include "tests/repo/tidy/finding.h"
#include "tests/repo/tidy/source_file.h"

#include <QStringList>

namespace ringmaster::tidy {

// entries: the names at the top of the tree, hidden ones too.
Findings checkTopLevel(const QStringList& entries);

// The top folders of the source, and each group of nodecore, have a README.md that names each of their
// subfolders.
Findings checkReadmes(const QList<SourceFile>& files);

// No two headers define a class of the same name in one namespace. The linker would keep only one of their
// destructors, without a warning.
Findings checkClassNames(const QList<SourceFile>& files);

inline constexpr int mostLinesInAClass = 1000;
inline constexpr int mostFunctionsInAClass = 80;

// Adds up the member functions that the sources of one folder define for a class, so that spreading a class
// over files does not make it smaller. Tests are exempt.
Findings checkClassSizes(const QList<SourceFile>& files);

} // namespace ringmaster::tidy
