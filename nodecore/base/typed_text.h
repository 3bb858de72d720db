// SPDX-License-Identifier: GPL-3.0-or-later
// Takes apart text that a person has typed, in an option, a field or a settings file.
#pragma once

#include <QString>
#include <QStringList>

namespace ringmaster {

// Turns "a", 'b' and ["a", "b"] into a,b. Returns any text that is no list with a quoted item unchanged.
QString withoutItemQuotes(const QString& text);

// For lists of names, addresses and numbers. Commas, semicolons and white space all separate; no item is
// empty.
inline QStringList typedList(const QString& text)
{
    return withoutItemQuotes(text)
        .replace(u',', u' ')
        .replace(u';', u' ')
        .simplified()
        .split(u' ', Qt::SkipEmptyParts);
}

// A line ends with LF, CRLF or CR.
inline QStringList typedLines(QString text)
{
    return text.replace(QStringLiteral("\r\n"), QStringLiteral("\n")).replace(u'\r', u'\n').split(u'\n');
}

} // namespace ringmaster
