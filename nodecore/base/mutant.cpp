// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/mutant.h"

namespace ringmaster {

[[gnu::weak]] bool isMutant(Mutant /*mutant*/) noexcept
{
    return false;
}

} // namespace ringmaster
