// SPDX-License-Identifier: GPL-3.0-or-later
// A Lua 5.1 state with limits on time and memory. It has the pure parts of the libraries base, string, table
// and math: no files, no loading of code, no coroutines.
//
// Links the C++ build of Lua, whose errors are exceptions and so run destructors. Use a state on one
// thread. It may run its script again, if the globals are read-only. Another script could find out which
// strings the first one has left behind.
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

    // prepare: runs before the first work.
    explicit LuaSandbox(void (*prepare)(lua_State*));
    ~LuaSandbox();
    Q_DISABLE_COPY_MOVE(LuaSandbox)

    // Calls `work` in protected mode, with limits that count from now. Returns false if an error has ended
    // it.
    bool run(const std::function<void(lua_State*)>& work);
    // Even if the script has caught the error.
    bool hasExceededLimit() const { return m_hasExceededLimit; }
    bool isOverdue() const { return m_deadline.hasExpired(); }

    size_t heldBytes() const { return m_bytes; }

    // Pushes the function, or the error's text. Never takes bytecode, and compiles only at the first call.
    static bool load(lua_State* lua, const QByteArray& source);

private:
    static void* allocate(void* sandbox, void* block, size_t oldSize, size_t newSize);
    static void checkLimits(lua_State* lua, lua_Debug*);
    void begin();

    ProcessorDeadline m_deadline{maxTime};
    void (*m_prepare)(lua_State*); // null once it has run
    size_t m_bytes = 0;
    size_t m_mostBytes = maxBytes;
    bool m_hasExceededLimit = false;
    lua_State* m_lua;
};

// Empty unless the value is a string or a number. Valid while the value is on the stack.
QByteArrayView luaBytes(lua_State* lua, int index);
void pushBytes(lua_State* lua, QByteArrayView bytes);

} // namespace ringmaster
