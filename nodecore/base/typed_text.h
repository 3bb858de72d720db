// SPDX-License-Identifier: GPL-3.0-or-later
// Takes apart text that a person has typed, in an option, a field or a settings file.
#pragma once

#include <QString>
#include <QStringList>

namespace ringmaster {

// For lists of names, addresses and numbers. Commas and white space separate; no item is empty.
inline QStringList typedList(QString text)
{
    return text.replace(u',', u' ').simplified().split(u' ', Qt::SkipEmptyParts);
}

// A line ends with LF, CRLF or CR.
inline QStringList typedLines(QString text)
{
    return text.replace(QStringLiteral("\r\n"), QStringLiteral("\n")).replace(u'\r', u'\n').split(u'\n');
}

} // namespace ringmaster
