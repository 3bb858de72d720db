// SPDX-License-Identifier: GPL-3.0-or-later
// Turns one node of a cluster into a mutant. The cluster must run mutantProgram().
#pragma once

#include "tests/support/paths/paths.h"

#include <QTest>

namespace ringmaster {

inline QString mutantProgram()
{
    return programPath("../tests/ringnode_mutant");
}

// Nodes that start while this object exists are the mutant; see tests/sim/mutants.cpp for the names.
class MutantChoice {
public:
    explicit MutantChoice(const QByteArray& name) { qputenv("RINGMASTER_MUTANT", name); }
    ~MutantChoice() { qunsetenv("RINGMASTER_MUTANT"); }
    Q_DISABLE_COPY_MOVE(MutantChoice)
};

} // namespace ringmaster
