// SPDX-License-Identifier: GPL-3.0-or-later
// A database of Redis is a prefix: the key "cart" of database 1 is stored as "redis-db/1/cart". Database 0
// has all other keys, under their own names.
#pragma once

#include <QByteArray>

namespace ringmaster {

inline constexpr int respDatabaseCount = 16;

QByteArray prefixOfDatabase(int database);
int databaseOf(const QByteArray& storedKey);

} // namespace ringmaster
