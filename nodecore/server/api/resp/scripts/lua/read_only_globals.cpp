// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/scripts/lua/read_only_globals.h"

#include <initializer_list>
#include <utility>

namespace ringmaster {

namespace {

constexpr const char* readOnlyText = "Attempt to modify a readonly table";

// The registry maps each view to its table. Pushes nil if the value at the index is no view.
void pushViewed(lua_State* lua, int index)
{
    lua_pushvalue(lua, index);
    lua_rawget(lua, LUA_REGISTRYINDEX);
}

bool isView(lua_State* lua, int index)
{
    if (!lua_istable(lua, index))
        return false;
    pushViewed(lua, index);
    const bool isKnown = lua_istable(lua, -1);
    lua_pop(lua, 1);
    return isKnown;
}

// Replaces the table on top of the stack by a view of it.
void replaceByView(lua_State* lua)
{
    const int table = lua_gettop(lua);
    lua_newtable(lua);
    lua_createtable(lua, 0, 3);
    lua_pushvalue(lua, table);
    lua_setfield(lua, -2, "__index");
    lua_pushcfunction(lua, [](lua_State* state) { return luaL_error(state, "%s", readOnlyText); });
    lua_setfield(lua, -2, "__newindex");
    // getmetatable() would reveal the table. It returns this field instead.
    lua_pushvalue(lua, -2);
    lua_setfield(lua, -2, "__metatable");
    lua_setmetatable(lua, -2);

    lua_pushvalue(lua, -1);
    lua_pushvalue(lua, table);
    lua_rawset(lua, LUA_REGISTRYINDEX);
    lua_replace(lua, table);
}

// The upvalue of the next two is the function of the base library that they replace.

int readThroughView(lua_State* lua)
{
    if (isView(lua, 1)) {
        pushViewed(lua, 1);
        lua_replace(lua, 1);
    }
    return lua_tocfunction(lua, lua_upvalueindex(1))(lua);
}

int writeUnlessView(lua_State* lua)
{
    refuseReadOnly(lua, 1);
    return lua_tocfunction(lua, lua_upvalueindex(1))(lua);
}

// The upvalue is the new next().
int pairsThroughView(lua_State* lua)
{
    luaL_checktype(lua, 1, LUA_TTABLE);
    lua_pushvalue(lua, lua_upvalueindex(1));
    lua_pushvalue(lua, 1);
    lua_pushnil(lua);
    return 3;
}

void replaceRawFunctions(lua_State* lua)
{
    for (const auto& [name, replacement] :
         {std::pair{"next", &readThroughView}, std::pair{"rawget", &readThroughView},
          std::pair{"rawset", &writeUnlessView}, std::pair{"setmetatable", &writeUnlessView}}) {
        lua_getglobal(lua, name);
        lua_pushcclosure(lua, replacement, 1);
        lua_setglobal(lua, name);
    }
    lua_getglobal(lua, "next");
    lua_pushcclosure(lua, pairsThroughView, 1);
    lua_setglobal(lua, "pairs");
}

// _G is one of these tables.
void replaceGlobalTablesByViews(lua_State* lua)
{
    for (lua_pushnil(lua); lua_next(lua, LUA_GLOBALSINDEX) != 0; lua_pop(lua, 1)) {
        if (!lua_istable(lua, -1))
            continue;
        lua_pushvalue(lua, -2);
        lua_pushvalue(lua, -2);
        replaceByView(lua);
        lua_rawset(lua, LUA_GLOBALSINDEX);
    }
}

// REQUIRES: the global `string` is a view.
void hideMetatableOfStrings(lua_State* lua)
{
    lua_pushliteral(lua, "");
    lua_getmetatable(lua, -1);
    lua_newtable(lua);
    lua_getglobal(lua, "string");
    lua_setfield(lua, -2, "__index");
    replaceByView(lua);
    lua_setfield(lua, -2, "__metatable");
    lua_pop(lua, 2);
}

void refuseUnknownGlobals(lua_State* lua)
{
    lua_newtable(lua);
    lua_pushcfunction(lua, [](lua_State* state) {
        return luaL_error(state, "Script attempted to access nonexistent global variable '%s'",
                          lua_tostring(state, 2));
    });
    lua_setfield(lua, -2, "__index");
    lua_setmetatable(lua, LUA_GLOBALSINDEX);
}

} // namespace

void makeGlobalsReadOnly(lua_State* lua)
{
    replaceRawFunctions(lua);
    replaceGlobalTablesByViews(lua);
    hideMetatableOfStrings(lua);
    refuseUnknownGlobals(lua);
    lua_getglobal(lua, "_G");
    lua_replace(lua, LUA_GLOBALSINDEX);
}

void addGlobal(lua_State* lua, const char* name)
{
    pushViewed(lua, LUA_GLOBALSINDEX);
    lua_insert(lua, -2);
    lua_setfield(lua, -2, name);
    lua_pop(lua, 1);
}

void refuseReadOnly(lua_State* lua, int index)
{
    if (isView(lua, index)) {
        lua_pushstring(lua, readOnlyText);
        lua_error(lua);
    }
}

} // namespace ringmaster
