// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <optional>

namespace ringmaster {

// Accepts only the text that QByteArray::number() writes: no spaces, no plus sign, no leading zeros.
inline std::optional<qint64> exactDecimal(const QByteArray& text)
{
    constexpr qsizetype longest = 20;
    const qint64 number = text.size() <= longest ? text.toLongLong() : 0;
    return QByteArray::number(number) == text ? std::optional(number) : std::nullopt;
}

} // namespace ringmaster
