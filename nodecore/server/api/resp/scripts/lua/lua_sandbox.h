// SPDX-License-Identifier: GPL-3.0-or-later
// A Lua 5.1 state with limits on time and memory. It has the pure parts of the libraries base, string, table
// and math: no files, no loading of code, no coroutines.
//
// Links the C++ build of Lua, whose errors are exceptions and so run destructors. Use one state for one
// script, on one thread.
#pragma once

#include "nodecore/io/os/processor_deadline.h"

#include <QByteArray>

#include <chrono>
#include <functional>
#include <lua.hpp>

namespace ringmaster {

class LuaSandbox {
public:
    static constexpr std::chrono::seconds maxTime{1};
    static constexpr size_t maxBytes = size_t{32} * 1024 * 1024;

    LuaSandbox();
    ~LuaSandbox();
    Q_DISABLE_COPY_MOVE(LuaSandbox)

    // Calls `work` in protected mode. Returns false if an error has ended it.
    bool run(const std::function<void(lua_State*)>& work);
    // Even if the script has caught the error.
    bool hasExceededLimit() const { return m_hasExceededLimit; }
    bool isOverdue() const { return m_deadline.hasExpired(); }

    // Pushes the function, or the error's text. Never takes bytecode.
    static bool load(lua_State* lua, const QByteArray& source);

private:
    static void* allocate(void* sandbox, void* block, size_t oldSize, size_t newSize);
    static void checkLimits(lua_State* lua, lua_Debug*);

    ProcessorDeadline m_deadline{maxTime};
    size_t m_bytes = 0;
    bool m_hasExceededLimit = false;
    lua_State* m_lua;
};

// Empty unless the value is a string or a number. Valid while the value is on the stack.
QByteArrayView luaBytes(lua_State* lua, int index);
void pushBytes(lua_State* lua, QByteArrayView bytes);

} // namespace ringmaster
