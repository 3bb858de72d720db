// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a script on a cell, with the `redis` table and the conversions that Redis 7 documents. Thread-safe.
#pragma once

#include "nodecore/server/api/resp/cells/resp_cell.h"

#include <QCryptographicHash>

#include <span>

namespace ringmaster {

inline constexpr qsizetype maxScriptBytes = qsizetype{64} * 1024;

struct ScriptCall {
    QByteArray source;
    std::span<const QByteArray> keys; // all are that of the cell, without the prefix of the database
    std::span<const QByteArray> arguments;
};

// As in Redis, the writes before an error stay. A script that exceeds a limit has no effect.
void runScript(const ScriptCall& call, RespCell& cell, RespWriter& to);
// Returns the error's line; empty if the source compiles.
QByteArray compileError(const QByteArray& source);

inline QByteArray sha1Hex(QByteArrayView bytes)
{
    return QCryptographicHash::hash(bytes, QCryptographicHash::Sha1).toHex();
}

} // namespace ringmaster
