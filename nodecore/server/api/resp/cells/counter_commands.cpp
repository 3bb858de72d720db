// SPDX-License-Identifier: GPL-3.0-or-later
// The INCR family.
#include "nodecore/server/api/resp/commands.h"

#include <QtNumeric>

#include <charconv>
#include <cmath>
#include <limits>
#include <optional>
#include <vector>

namespace ringmaster {

namespace {

template <int Sign>
void applyIncrement(Cell& cell, const RespWords& words, RespWriter& to)
{
    cell.needsAgreement = true;
    const std::optional<qint64> by = words.size() > 2 ? integerIn(words[2], to) : 1;
    if (!by)
        return;
    if (Sign < 0 && *by == std::numeric_limits<qint64>::min())
        return to.error("ERR decrement would overflow");
    const std::optional<qint64> number = cell.value ? integerIn(*cell.value, to) : 0;
    if (!number)
        return;
    qint64 sum = 0;
    if (qAddOverflow(*number, Sign * *by, &sum))
        to.error("ERR increment or decrement would overflow");
    else if (cell.assign(QByteArray::number(sum), to))
        to.number(sum);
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
    return text == "-0" ? "0" : text;
}

void applyIncrbyfloat(Cell& cell, const RespWords& words, RespWriter& to)
{
    cell.needsAgreement = true;
    const std::optional<long double> number = floatIn(cell.value.value_or("0"));
    const std::optional<long double> by = floatIn(words[2]);
    if (!number || !by)
        to.error("ERR value is not a valid float");
    else if (!std::isfinite(*number + *by))
        to.error("ERR increment would produce NaN or Infinity");
    else if (cell.assign(floatText(*number + *by), to))
        to.stringOrNull(cell.value);
}

} // namespace

std::vector<RespCommandSpec> respCounterCommands()
{
    return {
        cellWriter("incr", 2, applyIncrement<1>),       cellWriter("incrby", 3, applyIncrement<1>),
        cellWriter("decr", 2, applyIncrement<-1>),      cellWriter("decrby", 3, applyIncrement<-1>),
        cellWriter("incrbyfloat", 3, applyIncrbyfloat),
    };
}

} // namespace ringmaster
