// SPDX-License-Identifier: GPL-3.0-or-later
// Which objections to a change of the ring an operator overrides.
#pragma once

#include <QtGlobal>

namespace ringmaster {

enum class Force : quint8 {
    No,
    // --accept: the consequences that the change's plan names. A removal still needs a majority.
    Consequences,
    // --force: also a missing majority. Writes on either side of a network partition may then be lost.
    Yes,
};

} // namespace ringmaster
