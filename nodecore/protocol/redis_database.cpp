// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/redis_database.h"

namespace ringmaster {

namespace {

constexpr QByteArrayView rootOfDatabases = "redis-db/";

} // namespace

QByteArray prefixOfDatabase(int database)
{
    if (database == 0)
        return {};
    return rootOfDatabases.toByteArray() + QByteArray::number(database) + '/';
}

int databaseOf(const QByteArray& storedKey)
{
    if (!storedKey.startsWith(rootOfDatabases))
        return 0;
    const qsizetype first = rootOfDatabases.size();
    const int number = storedKey.mid(first, storedKey.indexOf('/', first) - first).toInt();
    const bool exists = number > 0 && number < respDatabaseCount;
    return exists && storedKey.startsWith(prefixOfDatabase(number)) ? number : 0;
}

} // namespace ringmaster
