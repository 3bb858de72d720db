// SPDX-License-Identifier: GPL-3.0-or-later
// The text of a workbook's cells (ECMA-376, part 1). Pure.
#pragma once

#include <QString>

namespace ringmaster {

// A date is stored as a number of days; only its format shows that it is one.
enum class NumberKind : quint8 { Number, Date, DateAndTime, Time, Elapsed };
NumberKind kindOfBuiltInFormat(int id);
NumberKind kindOfFormat(QString code);

struct NumberFormat {
    NumberKind kind = NumberKind::Number;
    qsizetype leastDigits = 0; // of a format such as 00000, for postal codes and article numbers
};
NumberFormat numberFormatOf(const QString& code);
QString withLeadingZeros(const QString& number, NumberFormat format);

enum class DateSystem { From1900, From1904 };
// Returns a number as the shortest plain decimal of the same double, and the other kinds in ISO 8601.
QString textOfNumber(const QString& stored, NumberKind kind, DateSystem system);

// Characters that XML cannot hold stand as _x000D_.
QString unescapedCellText(const QString& text);
QString escapedCellText(const QString& text);

} // namespace ringmaster
