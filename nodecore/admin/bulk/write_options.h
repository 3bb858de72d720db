// SPDX-License-Identifier: GPL-3.0-or-later
// The options of the writes of an act on many keys.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster {

enum class Writes : quint8 {
    Real,
    None, // a dry run: each write counts as done
};

// The answer to a write does not carry the key's values.
inline ClientOptions optionsWithoutSiblings()
{
    ClientOptions options;
    options.returnSiblings = false;
    return options;
}

} // namespace ringmaster
