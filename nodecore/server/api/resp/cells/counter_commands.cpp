// SPDX-License-Identifier: GPL-3.0-or-later
// The INCR family, for strings and for the fields of a hash.
#include "nodecore/base/decimal.h"
#include "nodecore/server/api/resp/commands.h"

#include <QtNumeric>

#include <charconv>
#include <cmath>
#include <limits>
#include <optional>
#include <vector>

namespace ringmaster {

namespace {

std::optional<qint64> checkedSum(qint64 number, qint64 by, RespWriter& to)
{
    qint64 sum = 0;
    if (!qAddOverflow(number, by, &sum))
        return sum;
    to.error("ERR increment or decrement would overflow");
    return std::nullopt;
}

template <int Sign>
void applyIncrement(RespCell& cell, const RespWords& words, RespWriter& to)
{
    cell.needsMajority |= !cell.items;
    const std::optional<qint64> by = words.size() > 2 ? integerIn(words[2], to) : 1;
    if (!by)
        return;
    if (Sign < 0 && *by == std::numeric_limits<qint64>::min())
        return to.error("ERR decrement would overflow");
    if (cell.refusesType(RespType::String, to))
        return;
    const std::optional<qint64> number = cell.value ? integerIn(*cell.value, to) : 0;
    const std::optional<qint64> sum = number ? checkedSum(*number, Sign * *by, to) : std::nullopt;
    if (!sum)
        return;
    if (cell.items) { // a counter stays one
        cell.items->increment({}, Sign * *by);
        cell.value = cell.item({});
        cell.isChanged = true;
    } else if (!cell.assign(QByteArray::number(*sum), to)) {
        return;
    }
    to.number(*sum);
}

void applyHincrby(RespCell& cell, const RespWords& words, RespWriter& to)
{
    const std::optional<qint64> by = integerIn(words[3], to);
    if (!by || cell.refusesType(RespType::Hash, to))
        return;
    const std::optional<qint64> number = exactDecimal(cell.item(words[2]).value_or("0"));
    if (!number)
        return to.error("ERR hash value is not an integer");
    const std::optional<qint64> sum = checkedSum(*number, *by, to);
    if (!sum || !cell.beginAdding(crdt::Type::Map, words, to))
        return;
    cell.items->increment(words[2], *by);
    to.number(*sum);
}

constexpr int longestFloat = 5 * 1024;

std::optional<long double> floatIn(QByteArrayView text)
{
    if (text.startsWith('+') && !text.startsWith("+-"))
        text = text.sliced(1);
    if (text.isEmpty() || text.size() >= longestFloat)
        return std::nullopt;
    long double number = 0;
    const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
    return error == std::errc() && end == text.end() && !std::isnan(number) ? std::optional(number)
                                                                            : std::nullopt;
}

// Redis writes 17 decimals, without the zeros at their end.
QByteArray floatText(long double number)
{
    QByteArray text(longestFloat, '\0');
    text.resize(std::to_chars(text.begin(), text.end(), number, std::chars_format::fixed, 17).ptr -
                text.constData());
    while (text.endsWith('0'))
        text.chop(1);
    text.chop(text.endsWith('.') ? 1 : 0);
    text.squeeze(); // a script can keep one for each field
    return text == "-0" ? "0" : text;
}

void applyIncrbyfloat(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (cell.refusesType(RespType::String, to))
        return;
    cell.needsMajority = true;
    const std::optional<long double> number = floatIn(cell.value.value_or("0"));
    const std::optional<long double> by = floatIn(words[2]);
    if (!number || !by)
        to.error("ERR value is not a valid float");
    else if (!std::isfinite(*number + *by))
        to.error("ERR increment would produce NaN or Infinity");
    else if (cell.assign(floatText(*number + *by), to))
        to.stringOrNull(cell.value);
}

// Only whole numbers merge, so the sum replaces the field.
void applyHincrbyfloat(RespCell& cell, const RespWords& words, RespWriter& to)
{
    const std::optional<long double> by = floatIn(words[3]);
    if (!by || !std::isfinite(*by))
        return to.error(by ? "ERR value is NaN or Infinity" : "ERR value is not a valid float");
    if (cell.refusesType(RespType::Hash, to))
        return;
    cell.needsMajority = true;
    const std::optional<long double> number = floatIn(cell.item(words[2]).value_or("0"));
    if (!number)
        return to.error("ERR hash value is not a float");
    if (!std::isfinite(*number + *by))
        return to.error("ERR increment would produce NaN or Infinity");
    if (!cell.beginAdding(crdt::Type::Map, words, to))
        return;
    cell.items->put(words[2], floatText(*number + *by));
    to.stringOrNull(cell.item(words[2]));
}

} // namespace

std::vector<RespCommandSpec> respCounterCommands()
{
    return {
        cellWriter("incr", 2, applyIncrement<1>).asCondition(),
        cellWriter("incrby", 3, applyIncrement<1>).asCondition(),
        cellWriter("decr", 2, applyIncrement<-1>).asCondition(),
        cellWriter("decrby", 3, applyIncrement<-1>).asCondition(),
        cellWriter("incrbyfloat", 3, applyIncrbyfloat),
        cellWriter("hincrby", 4, applyHincrby),
        cellWriter("hincrbyfloat", 4, applyHincrbyfloat),
    };
}

} // namespace ringmaster
