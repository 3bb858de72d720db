// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/redis_command_guess.h"

#include <QByteArrayList>
#include <QRegularExpression>

#include <optional>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The commands that fill a database, each with its least number of arguments.
bool beginsWithRedisCommand(const QByteArray& line)
{
    static const QRegularExpression command(
        uR"(\A *((MULTI|EXEC|FLUSHDB|FLUSHALL)( +A?SYNC)? *\z|SELECT +\d+ *\z|)"
        R"((AUTH|DEL|UNLINK|INCR|DECR|PERSIST) +\S|)"
        R"((M?SET(NX)?|P?SETEX|SETBIT|SETRANGE|APPEND|INCRBY(FLOAT)?|DECRBY|P?EXPIRE(AT)?|RESTORE|HM?SET|HSETNX|)"
        R"(HINCRBY|HDEL|SADD|SREM|[LR]PUSH|ZADD|ZINCRBY|XADD|PFADD|GEOADD|(JSON|FT|TS|BF)\.[A-Z]+) +\S+ +\S))"_s,
        QRegularExpression::CaseInsensitiveOption);
    return QString::fromLatin1(line).contains(command);
}

// Returns the line without the text in quotes; nothing if a quote stays open.
std::optional<QByteArray> outsideQuotes(const QByteArray& line)
{
    QByteArray outside;
    char quote = 0;
    for (qsizetype at = 0; at < line.size(); ++at) {
        const char c = line[at];
        const bool opens = c == '"' || (c == '\'' && outside.endsWith(' ')); // "men's" has an apostrophe
        if (quote == 0 && opens)
            quote = c;
        else if (quote == 0)
            outside += c;
        else if (c == '\\')
            ++at;
        else if (c == quote)
            quote = 0;
    }
    return quote == 0 ? std::optional(outside) : std::nullopt;
}

} // namespace

RedisCommandGuess guessRedisCommands(QByteArrayView sample)
{
    QByteArray separators = ",;\t|";
    qsizetype commands = 0;
    qsizetype others = 0;
    for (const QByteArray& line : sample.toByteArray().replace('\r', '\n').split('\n')) {
        if (line.trimmed().isEmpty() || (line.startsWith('#') && !line.contains('"')))
            continue;
        const std::optional<QByteArray> outside =
            beginsWithRedisCommand(line) ? outsideQuotes(line) : std::nullopt;
        if (outside) {
            ++commands;
            // The sample may end before the last line's separator.
            if (commands == 1 || !sample.endsWith(line))
                separators.removeIf([&outside](char separator) { return !outside->contains(separator); });
        } else if (commands == 0) {
            return RedisCommandGuess::NoCommands;
        } else {
            ++others;
        }
    }
    if (commands <= others)
        return RedisCommandGuess::NoCommands;
    return separators.isEmpty() ? RedisCommandGuess::Commands : RedisCommandGuess::CommandsOrTable;
}

} // namespace ringmaster
