// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/scripts/lua/lua_sandbox.h"

#include "nodecore/server/api/resp/scripts/lua/pattern_cost.h"
#include "nodecore/server/api/resp/scripts/lua/read_only_globals.h"
#include "nodecore/server/api/resp/scripts/lua/script_random.h"

#include <QCache>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <numeric>
#include <utility>

namespace ringmaster {

namespace {

// The hook cannot interrupt a function of the libraries. So each one whose time or stack is not bounded by
// the size of its input gets a guard, which checks the arguments and then calls it.

int callGuarded(lua_State* lua)
{
    return lua_tocfunction(lua, lua_upvalueindex(1))(lua);
}

// Asks Lua's own gsub, which is the guard's second upvalue.
ByteSet membersOfClass(lua_State* lua, QByteArrayView name)
{
    thread_local QCache<QByteArray, ByteSet> known(256);
    if (const ByteSet* members = known.object(name.toByteArray()))
        return *members;
    std::array<quint8, ByteSet().size()> all{};
    std::iota(all.begin(), all.end(), 0);
    lua_pushvalue(lua, lua_upvalueindex(2));
    for (const QByteArrayView argument : {QByteArrayView(all), name, QByteArrayView()})
        pushBytes(lua, argument);
    lua_call(lua, 3, 1);
    ByteSet others;
    for (const char byte : luaBytes(lua, -1))
        others.set(static_cast<quint8>(byte));
    lua_pop(lua, 1);
    known.insert(name.toByteArray(), new ByteSet(~others));
    return ~others;
}

enum class Search { Find, Match, All, Replace };

template <Search Kind>
int guardPattern(lua_State* lua)
{
    constexpr qsizetype longestPattern = 256;
    constexpr qint64 mostSteps = 10'000'000;
    constexpr qint64 mostBytesCompared = 1'000'000'000;
    constexpr bool findsAll = Kind == Search::All || Kind == Search::Replace;
    QByteArrayView text = luaBytes(lua, 1);
    const QByteArrayView pattern = luaBytes(lua, 2);
    const qsizetype first = findsAll ? 1 : luaL_optinteger(lua, 3, 1);
    text = text.sliced(std::clamp<qsizetype>(first < 0 ? text.size() + first : first - 1, 0, text.size()));
    const bool isPlain = Kind == Search::Find && lua_toboolean(lua, 4) != 0;
    const bool isAnchored = Kind != Search::All && pattern.startsWith('^');
    const PatternSearch search{text, pattern.sliced(isAnchored ? 1 : 0), isAnchored, findsAll,
                               [lua](QByteArrayView name) { return membersOfClass(lua, name); }};
    const qsizetype repeated = pattern.size() + (Kind == Search::Replace ? luaBytes(lua, 3).size() : 0);
    if (text.size() * repeated > mostBytesCompared ||
        (!isPlain && (pattern.size() > longestPattern || !endsWithin(mostSteps, search))))
        return luaL_error(lua, "this pattern could take too long on a string of this length");
    return callGuarded(lua);
}

// For counts and indices at these positions among the arguments.
template <int First, int Last>
int guardNumbers(lua_State* lua)
{
    for (int at = First; at <= (Last < 0 ? lua_gettop(lua) + Last : Last); ++at)
        luaL_argcheck(lua, std::abs(lua_tonumber(lua, at)) <= LuaSandbox::maxBytes, at, "out of range");
    // A table with holes can be much longer than it is large.
    luaL_argcheck(lua, !lua_istable(lua, 1) || lua_objlen(lua, 1) <= LuaSandbox::maxBytes, 1, "too long");
    return callGuarded(lua);
}

int guardInsert(lua_State* lua)
{
    refuseReadOnly(lua, 1);
    return guardNumbers<2, -1>(lua);
}

// Each comparison is then a call, which the hook sees.
int guardSort(lua_State* lua)
{
    if (lua_isnoneornil(lua, 2)) {
        lua_settop(lua, 1);
        lua_pushcfunction(lua, [](lua_State* state) {
            lua_pushboolean(state, lua_lessthan(state, 1, 2));
            return 1;
        });
    }
    return callGuarded(lua);
}

void openLibraries(lua_State* lua)
{
    for (const lua_CFunction open : {luaopen_base, luaopen_string, luaopen_table, luaopen_math}) {
        lua_pushcfunction(lua, open);
        lua_call(lua, 0, 0);
    }
    // The handler of xpcall and the finalizer of newproxy would run without the hook.
    for (const char* name : {"coroutine", "dofile", "getfenv", "load", "loadfile", "loadstring", "newproxy",
                             "print", "setfenv", "xpcall"}) {
        lua_pushnil(lua);
        lua_setglobal(lua, name);
    }
    useOwnRandomNumbers(lua);
    struct Guard {
        const char* library;
        const char* name;
        lua_CFunction check;
    };
    static constexpr Guard guards[] = {
        {"string", "find", guardPattern<Search::Find>},
        {"string", "match", guardPattern<Search::Match>},
        {"string", "gmatch", guardPattern<Search::All>},
        {"string", "gfind", guardPattern<Search::All>},
        {"string", "gsub", guardPattern<Search::Replace>},
        {"string", "rep", guardNumbers<2, 2>},
        {"table", "insert", guardInsert},
        {"table", "remove", guardNumbers<2, 2>},
        {"table", "sort", guardSort},
        {"_G", "unpack", guardNumbers<2, 3>},
    };
    lua_getglobal(lua, "string");
    lua_getfield(lua, -1, "gsub");
    for (const auto& [library, name, check] : guards) {
        lua_getglobal(lua, library);
        lua_getfield(lua, -1, name);
        lua_pushvalue(lua, -3);
        lua_pushcclosure(lua, check, 2);
        lua_setfield(lua, -2, name);
        lua_pop(lua, 1);
    }
}

} // namespace

LuaSandbox::LuaSandbox(void (*prepare)(lua_State*))
    : m_prepare(prepare)
    , m_lua(lua_newstate(allocate, this))
{}

LuaSandbox::~LuaSandbox()
{
    if (m_lua != nullptr)
        lua_close(m_lua);
}

void* LuaSandbox::allocate(void* sandbox, void* block, size_t oldSize, size_t newSize)
{
    auto& self = *static_cast<LuaSandbox*>(sandbox);
    if (newSize > self.m_mostBytes - (self.m_bytes - oldSize)) {
        self.m_hasExceededLimit = true;
        return nullptr;
    }
    self.m_bytes += newSize - oldSize;
    if (newSize > 0)
        return std::realloc(block, newSize);
    std::free(block);
    return nullptr;
}

// From then on every instruction fails, so pcall cannot keep the script alive.
void LuaSandbox::checkLimits(lua_State* lua, lua_Debug*)
{
    void* sandbox = nullptr;
    lua_getallocf(lua, &sandbox);
    auto& self = *static_cast<LuaSandbox*>(sandbox);
    if (!self.m_hasExceededLimit && !self.m_deadline.hasExpired())
        return;
    self.m_hasExceededLimit = true;
    lua_sethook(lua, checkLimits, LUA_MASKCOUNT, 1);
    lua_pushnil(lua);
    lua_error(lua);
}

void LuaSandbox::begin()
{
    constexpr int instructionsPerCheck = 64;
    if (m_prepare != nullptr) {
        openLibraries(m_lua);
        std::exchange(m_prepare, nullptr)(m_lua);
    }
    seedByChance(m_lua);
    lua_sethook(m_lua, checkLimits, LUA_MASKCOUNT | LUA_MASKCALL, instructionsPerCheck);
}

bool LuaSandbox::run(const std::function<void(lua_State*)>& work)
{
    m_deadline = ProcessorDeadline(maxTime);
    m_mostBytes = m_bytes + maxBytes;
    std::function<void()> whole = [&] {
        begin();
        work(m_lua);
    };
    const auto callProtected = [](lua_State* lua) {
        (*static_cast<std::function<void()>*>(lua_touserdata(lua, 1)))();
        return 0;
    };
    return m_lua != nullptr && lua_cpcall(m_lua, callProtected, &whole) == 0;
}

// Bytecode begins with ESC. The parser does not anchor the chunk's name, so the collector must rest.
bool LuaSandbox::load(lua_State* lua, const QByteArray& source)
{
    lua_getfield(lua, LUA_REGISTRYINDEX, "script");
    if (lua_isfunction(lua, -1))
        return true;
    lua_pop(lua, 1);
    const QByteArray text = ' ' + source;
    lua_gc(lua, LUA_GCSTOP, 0);
    const int status =
        luaL_loadbuffer(lua, text.constData(), static_cast<size_t>(text.size()), "@user_script");
    lua_gc(lua, LUA_GCRESTART, 0);
    if (status != 0)
        return false;
    lua_pushvalue(lua, -1);
    lua_setfield(lua, LUA_REGISTRYINDEX, "script");
    return true;
}

QByteArrayView luaBytes(lua_State* lua, int index)
{
    size_t size = 0;
    const char* bytes = lua_tolstring(lua, index, &size);
    return {bytes, static_cast<qsizetype>(size)};
}

void pushBytes(lua_State* lua, QByteArrayView bytes)
{
    lua_pushlstring(lua, bytes.isEmpty() ? "" : bytes.data(), static_cast<size_t>(bytes.size()));
}

} // namespace ringmaster
