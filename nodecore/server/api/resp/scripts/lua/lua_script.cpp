// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/scripts/lua_script.h"

#include "nodecore/server/api/resp/scripts/lua/lua_sandbox.h"
#include "nodecore/server/api/resp/scripts/lua/read_only_globals.h"
#include "nodecore/server/api/resp/steps.h"

#include <QCache>
#include <QScopedValueRollback>

#include <algorithm>
#include <cmath>
#include <limits>
#include <memory>
#include <optional>
#include <utility>

namespace ringmaster {

namespace {

constexpr int deepestReply = 32;
constexpr qsizetype mostScriptBytesPassed = LuaSandbox::maxBytes; // to a command, or to the client

struct ScriptState {
    const ScriptCall& call;
    RespCell cell;
    int failedLine = 0;
};

thread_local ScriptState* runningScript = nullptr;

void pushTableWith(lua_State* lua, const char* field, QByteArrayView text)
{
    lua_newtable(lua);
    pushBytes(lua, text);
    lua_setfield(lua, -2, field);
}

// Of the value on top of the stack.
std::optional<QByteArray> textField(lua_State* lua, const char* field)
{
    if (!lua_istable(lua, -1))
        return std::nullopt;
    lua_pushstring(lua, field);
    lua_rawget(lua, -2);
    auto text =
        lua_type(lua, -1) == LUA_TSTRING ? std::optional(luaBytes(lua, -1).toByteArray()) : std::nullopt;
    lua_pop(lua, 1);
    return text;
}

// reply: one that a command of this node has written, in version 2. Its first value is taken off.
void pushReply(lua_State* lua, QByteArrayView& reply)
{
    const char type = reply.front();
    const QByteArrayView line = reply.sliced(1, reply.indexOf('\r') - 1);
    const qint64 number = line.toByteArray().toLongLong();
    reply = reply.sliced(line.size() + 3);
    if (type == '+' || type == '-') {
        pushTableWith(lua, type == '+' ? "ok" : "err", line);
    } else if (type == ':') {
        lua_pushnumber(lua, static_cast<lua_Number>(number));
    } else if (number < 0) {
        lua_pushboolean(lua, 0);
    } else if (type == '$') {
        pushBytes(lua, reply.first(number));
        reply = reply.sliced(number + 2);
    } else {
        lua_newtable(lua);
        for (int i = 1; i <= number; ++i) {
            pushReply(lua, reply);
            lua_rawseti(lua, -2, i);
        }
    }
}

// A table may contain itself, or another one many times.
void writeResult(lua_State* lua, RespWriter& to, int depth)
{
    if (depth > deepestReply || to.size() > mostScriptBytesPassed || lua_checkstack(lua, 2) == 0)
        luaL_error(lua, "too large");
    if (const std::optional<QByteArray> error = textField(lua, "err"))
        return to.error(*error);
    if (std::optional<QByteArray> status = textField(lua, "ok"))
        return to.status(status->replace('\r', ' ').replace('\n', ' '));
    switch (lua_type(lua, -1)) {
    case LUA_TSTRING:
        return to.string(luaBytes(lua, -1));
    case LUA_TNUMBER:
        return to.number(std::abs(lua_tonumber(lua, -1)) < 0x1p63 ? static_cast<qint64>(lua_tonumber(lua, -1))
                                                                  : std::numeric_limits<qint64>::min());
    case LUA_TTABLE:
        break;
    default:
        return lua_isboolean(lua, -1) && lua_toboolean(lua, -1) != 0 ? to.number(1) : to.null();
    }
    for (const char* type : {"double", "map", "set", "big_number", "verbatim_string"}) {
        lua_pushstring(lua, type);
        lua_rawget(lua, -2);
        const bool isOfType = !lua_isnil(lua, -1);
        lua_pop(lua, 1);
        if (isOfType)
            return to.error("ERR a script cannot return a " + QByteArray(type) + " here");
    }
    int count = 0;
    for (lua_rawgeti(lua, -1, 1); !lua_isnil(lua, -1); lua_rawgeti(lua, -1, ++count + 1))
        lua_pop(lua, 1);
    lua_pop(lua, 1);
    to.array(count);
    for (int i = 1; i <= count; ++i) {
        lua_rawgeti(lua, -1, i);
        writeResult(lua, to, depth + 1);
        lua_pop(lua, 1);
    }
}

void runCommandOnStack(lua_State* lua, RespWriter& to)
{
    RespStep step;
    qsizetype bytes = 0;
    for (int i = 1; i <= lua_gettop(lua); ++i) {
        if (lua_isstring(lua, i) == 0)
            return to.error("ERR Lua redis lib command arguments must be strings or integers");
        step.words.push_back(lua_type(lua, i) == LUA_TNUMBER
                                 ? QByteArray::number(lua_tonumber(lua, i), 'g', 17)
                                 : luaBytes(lua, i).toByteArray());
        bytes += step.words.back().size();
        if (bytes > mostScriptBytesPassed)
            return to.error("ERR the command is too large");
    }
    if (step.words.empty())
        return to.error("ERR Please specify at least one argument for this redis lib call");
    step.spec = respCommand(step.words.front());
    if (step.spec == nullptr)
        return to.error("ERR", whyUnknown(step.words.front()));
    if (!step.spec->takes(step.words.size()))
        return to.error("ERR Wrong number of args calling Redis command from script");
    if (step.spec->apply == nullptr || step.spec->isScript)
        return to.error("ERR This Redis command is not allowed from script");
    ScriptState& script = *runningScript;
    const auto isDeclared = [&script](const QByteArray& key) {
        return !script.call.keys.empty() && key == script.call.keys.front();
    };
    if (!std::ranges::all_of(keysOf(*step.spec, step.words), isDeclared))
        return to.error("CROSSSLOT A script can use only the one key that it has in KEYS");
    applyStep(script.cell, step, to);
}

int redisPcall(lua_State* lua)
{
    RespWriter to(RespVersion::Two);
    runCommandOnStack(lua, to);
    const QByteArray reply = to.take();
    QByteArrayView rest = reply;
    pushReply(lua, rest);
    return 1;
}

int redisCall(lua_State* lua)
{
    redisPcall(lua);
    return textField(lua, "err") ? lua_error(lua) : 1;
}

// Scripts expect a text from pcall, also for the error of a command.
int pcallWithText(lua_State* lua)
{
    luaL_checkany(lua, 1);
    const bool isOk = lua_pcall(lua, lua_gettop(lua) - 1, LUA_MULTRET, 0) == 0;
    luaL_checkstack(lua, 2, "too many results");
    if (const std::optional<QByteArray> error = isOk ? std::nullopt : textField(lua, "err")) {
        lua_pop(lua, 1);
        pushBytes(lua, *error);
    }
    lua_pushboolean(lua, isOk ? 1 : 0);
    lua_insert(lua, 1);
    return lua_gettop(lua);
}

int redisErrorReply(lua_State* lua)
{
    luaL_checktype(lua, 1, LUA_TSTRING);
    const QByteArrayView given = luaBytes(lua, 1);
    const QByteArray text = given.sliced(given.startsWith('-') ? 1 : 0).toByteArray();
    pushTableWith(lua, "err", text.contains(' ') ? text : QByteArray("ERR " + text));
    return 1;
}

int redisStatusReply(lua_State* lua)
{
    luaL_checktype(lua, 1, LUA_TSTRING);
    pushTableWith(lua, "ok", luaBytes(lua, 1));
    return 1;
}

int redisSha1hex(lua_State* lua)
{
    pushBytes(lua, sha1Hex(luaBytes(lua, 1)));
    return 1;
}

// Only a script's effects are ever replicated, which is what it asks for.
int redisReplicateCommands(lua_State* lua)
{
    lua_pushboolean(lua, 1);
    return 1;
}

int noteFailedLine(lua_State* lua)
{
    lua_Debug frame{};
    for (int level = 1; frame.currentline <= 0 && lua_getstack(lua, level, &frame) != 0; ++level)
        lua_getinfo(lua, "l", &frame);
    runningScript->failedLine = frame.currentline;
    return 1;
}

void defineGlobals(lua_State* lua)
{
    static constexpr luaL_Reg functions[] = {{"call", redisCall},
                                             {"pcall", redisPcall},
                                             {"error_reply", redisErrorReply},
                                             {"status_reply", redisStatusReply},
                                             {"sha1hex", redisSha1hex},
                                             {"replicate_commands", redisReplicateCommands}};
    lua_newtable(lua);
    for (const auto& [name, function] : functions) {
        lua_pushcfunction(lua, function);
        lua_setfield(lua, -2, name);
    }
    lua_setglobal(lua, "redis");
    lua_register(lua, "pcall", pcallWithText);
    makeGlobalsReadOnly(lua);
}

void defineArguments(lua_State* lua, const ScriptCall& call)
{
    for (const auto& [name, words] : {std::pair{"KEYS", call.keys}, std::pair{"ARGV", call.arguments}}) {
        lua_newtable(lua);
        for (int i = 0; const QByteArray& word : words) {
            pushBytes(lua, word);
            lua_rawseti(lua, -2, ++i);
        }
        addGlobal(lua, name);
    }
}

// Pushes the function, or returns the error's line.
QByteArray compile(lua_State* lua, const QByteArray& source)
{
    if (source.size() > maxScriptBytes)
        return "ERR a script has at most " + QByteArray::number(maxScriptBytes) + " bytes";
    if (LuaSandbox::load(lua, source))
        return {};
    return "ERR Error compiling script (new function): " + luaBytes(lua, -1).toByteArray();
}

QByteArray limitError(const LuaSandbox& sandbox)
{
    const QByteArray what = sandbox.isOverdue()          ? " needs more than a second"
                            : sandbox.hasExceededLimit() ? " needs more than 32 MiB"
                                                         : "'s reply is too large, or nested too deeply";
    return "ERR the script" + what + ". It has written nothing";
}

// Each thread keeps the sandboxes of its latest scripts, because building one takes longer than most scripts.
// Returns the error's line if the work has exceeded a limit.
QByteArray runInSandboxOf(const QByteArray& source, const std::function<void(lua_State*)>& work)
{
    constexpr qsizetype keptBytes = qsizetype{4} * 1024 * 1024;
    thread_local QCache<QByteArray, LuaSandbox> kept(keptBytes);
    std::unique_ptr<LuaSandbox> sandbox(kept.take(source));
    if (!sandbox)
        sandbox = std::make_unique<LuaSandbox>(defineGlobals);
    if (!sandbox->run(work) || sandbox->hasExceededLimit())
        return limitError(*sandbox);
    const qsizetype bytes = source.size() + static_cast<qsizetype>(sandbox->heldBytes());
    kept.insert(source, sandbox.release(), bytes);
    return {};
}

} // namespace

void runScript(const ScriptCall& call, RespCell& cell, RespWriter& to)
{
    ScriptState script{call, cell};
    RespWriter reply(to.version());
    const QScopedValueRollback running(runningScript, &script);
    const QByteArray exceeded = runInSandboxOf(call.source, [&](lua_State* lua) {
        defineArguments(lua, call);
        lua_pushcfunction(lua, noteFailedLine);
        if (const QByteArray error = compile(lua, call.source); !error.isEmpty())
            return reply.error(error);
        if (lua_pcall(lua, 0, 1, -2) == 0)
            return writeResult(lua, reply, 0);
        const QByteArray error = textField(lua, "err").value_or("ERR " + luaBytes(lua, -1).toByteArray());
        reply.error(error + " script: " + sha1Hex(call.source) +
                    ", on @user_script:" + QByteArray::number(script.failedLine) + '.');
    });
    if (!exceeded.isEmpty())
        return to.error(exceeded);
    cell = std::move(script.cell);
    to.raw(reply.take());
}

QByteArray compileError(const QByteArray& source)
{
    QByteArray error;
    const QByteArray exceeded = runInSandboxOf(source, [&](lua_State* lua) { error = compile(lua, source); });
    return exceeded.isEmpty() ? error : exceeded;
}

} // namespace ringmaster
