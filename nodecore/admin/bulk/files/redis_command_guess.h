// SPDX-License-Identifier: GPL-3.0-or-later
// Tells a list of inline Redis commands, such as "SET greeting hello", from a table. Pure.
#pragma once

#include <QByteArrayView>

#include <cstdint>

namespace ringmaster {

enum class RedisCommandGuess : std::uint8_t {
    NoCommands,
    Commands,
    CommandsOrTable, // Every command has the same separator outside its quotes: "SET MENU A,12.50".
};

RedisCommandGuess guessRedisCommands(QByteArrayView sample);

} // namespace ringmaster
