// SPDX-License-Identifier: GPL-3.0-or-later
// A test that can try every case of a kind tries a sample by default, and prints the sample's seed.
#pragma once

#include <QtGlobal>

namespace ringmaster {

// True under packaging/test --exhaustive.
inline bool isExhaustive()
{
    return qEnvironmentVariableIntValue("RINGMASTER_EXHAUSTIVE") != 0;
}

} // namespace ringmaster
