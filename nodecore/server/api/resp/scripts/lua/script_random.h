// SPDX-License-Identifier: GPL-3.0-or-later
// math.random and math.randomseed with a generator of their own. Lua's own use the one of the C library,
// so a script's seed would decide the numbers of all later scripts, whoever sends them.
#pragma once

#include <lua.hpp>

namespace ringmaster {

// A seed gives the same numbers as in Lua.
// REQUIRES: the library math is open.
void useOwnRandomNumbers(lua_State* lua);
// Call this before each script, so that its numbers differ from run to run unless it sets a seed.
void seedByChance(lua_State* lua);

} // namespace ringmaster
