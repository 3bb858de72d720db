// SPDX-License-Identifier: GPL-3.0-or-later
// Part of ringnode_mutant: activates the mutant that RINGMASTER_MUTANT names, before main() runs. Without the
// variable the node is correct.
#include "tests/sim/mutants.h"

#include <algorithm>

namespace ringmaster::sim {

namespace {

void becomeMutantOfEnvironment()
{
    const QByteArray name = qgetenv("RINGMASTER_MUTANT");
    if (name.isEmpty())
        return;
    const auto found =
        std::ranges::find_if(mutantCases(), [&name](const MutantCase& each) { return name == each.name; });
    if (found == mutantCases().end())
        qFatal("RINGMASTER_MUTANT: there is no mutant %s", name.constData());
    become(found->mutant);
}

} // namespace

Q_CONSTRUCTOR_FUNCTION(becomeMutantOfEnvironment)

} // namespace ringmaster::sim
