// SPDX-License-Identifier: GPL-3.0-or-later
// Replaces the folder lua/ if CMake has not found the library.
#include "nodecore/server/api/resp/scripts/lua_script.h"

namespace ringmaster {

void runScript(const ScriptCall& call, RespCell&, RespWriter& to)
{
    to.error(compileError(call.source));
}

QByteArray compileError(const QByteArray&)
{
    return "ERR This node was built without Lua, so it runs no scripts. Use the portable archive, or build "
           "it "
           "with Lua 5.1 as a C++ library (Debian: liblua5.1-0-dev)";
}

} // namespace ringmaster
