// SPDX-License-Identifier: GPL-3.0-or-later
// What must hold for the tree as a whole.
#pragma once

#include "tests/tidy/finding.h"
#include "tests/tidy/source_file.h"

#include <QStringList>

namespace ringmaster::tidy {

// entries: the names at the top of the tree, hidden ones too.
Findings checkTopLevel(const QStringList& entries);

// paths: all files of the tree, also below. More sources in one folder of nodecore, ui or app want to be two
// rooms, or a room with rooms in it.
inline constexpr int mostSourcesInAFolder = 30;
Findings checkFolderSizes(const QStringList& paths);

// Every room that holds anything has a README.md, and so do the folders at the top that a person opens first.
Findings checkReadmes(const QStringList& paths);

// No two headers define a class of the same name in one namespace. The linker would keep only one of their
// destructors, without a warning.
Findings checkClassNames(const QList<SourceFile>& files);

} // namespace ringmaster::tidy
