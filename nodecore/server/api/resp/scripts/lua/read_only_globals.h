// SPDX-License-Identifier: GPL-3.0-or-later
// Makes a script's globals and libraries read-only, as Redis 7 does.
//
// Redis has changed Lua for this. Here a script sees each such table through a view: an empty table whose
// metatable reads from the real one. The functions that bypass metatables are replaced by ones that know
// views.
#pragma once

#include <lua.hpp>

namespace ringmaster {

// Covers the globals, each table among them, and the metatable of strings. Call this before a script is
// loaded.
void makeGlobalsReadOnly(lua_State* lua);
// Pops a value, and adds it to the read-only globals. If it is a table, a script can change its entries.
void addGlobal(lua_State* lua, const char* name);
// Raises an error if the value at the index is a read-only table.
void refuseReadOnly(lua_State* lua, int index);

} // namespace ringmaster
