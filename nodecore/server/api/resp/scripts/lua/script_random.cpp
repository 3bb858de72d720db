// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/scripts/lua/script_random.h"

#include <QRandomGenerator>

#include <array>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <new>

namespace ringmaster {

namespace {

// The generator of rand(). It is userdata of Lua, which never moves.
struct ScriptGenerator {
    random_data data{};
    alignas(std::int32_t) std::array<char, 128> state{};
};

random_data* generatorOf(lua_State* lua)
{
    return &static_cast<ScriptGenerator*>(lua_touserdata(lua, lua_upvalueindex(1)))->data;
}

// math.random([[least,] most])
int drawNumber(lua_State* lua)
{
    std::int32_t drawn = 0;
    random_r(generatorOf(lua), &drawn);
    const lua_Number fraction = static_cast<lua_Number>(drawn % RAND_MAX) / RAND_MAX;
    const int arguments = lua_gettop(lua);
    if (arguments > 2)
        return luaL_error(lua, "wrong number of arguments");
    if (arguments == 0) {
        lua_pushnumber(lua, fraction);
        return 1;
    }
    const lua_Number least = arguments == 2 ? luaL_checkint(lua, 1) : 1;
    const lua_Number most = luaL_checkint(lua, arguments);
    luaL_argcheck(lua, least <= most, arguments, "interval is empty");
    lua_pushnumber(lua, std::floor(fraction * (most - least + 1)) + least);
    return 1;
}

int seedGenerator(lua_State* lua)
{
    srandom_r(static_cast<unsigned>(luaL_checkint(lua, 1)), generatorOf(lua));
    return 0;
}

} // namespace

void useOwnRandomNumbers(lua_State* lua)
{
    lua_getglobal(lua, "math");
    auto* generator = new (lua_newuserdata(lua, sizeof(ScriptGenerator))) ScriptGenerator;
    initstate_r(1, generator->state.data(), generator->state.size(), &generator->data);
    lua_pushvalue(lua, -1);
    lua_pushcclosure(lua, drawNumber, 1);
    lua_setfield(lua, -3, "random");
    lua_pushcclosure(lua, seedGenerator, 1);
    lua_setfield(lua, -2, "randomseed");
    lua_pop(lua, 1);
}

void seedByChance(lua_State* lua)
{
    lua_getglobal(lua, "math");
    lua_getfield(lua, -1, "randomseed");
    lua_pushinteger(lua, static_cast<qint32>(QRandomGenerator::global()->generate()));
    lua_call(lua, 1, 0);
    lua_pop(lua, 1);
}

} // namespace ringmaster
