// SPDX-License-Identifier: GPL-3.0-or-later
// Finds names in a text, for tests that compare the code with the manual or with a configuration.
#pragma once

#include <QRegularExpression>
#include <QSet>
#include <QStringList>

namespace ringmaster {

// Returns the first group of every match.
inline QSet<QString> allMatches(const char* pattern, const QByteArray& text)
{
    QSet<QString> found;
    const QRegularExpression expression(QLatin1String(pattern), QRegularExpression::MultilineOption);
    for (const QRegularExpressionMatch& match : expression.globalMatch(QString::fromUtf8(text)))
        found.insert(match.captured(1));
    return found;
}

// For comparisons that name what is missing.
inline QString missingFrom(const QSet<QString>& whole, const QSet<QString>& wanted)
{
    return (wanted - whole).values().join(u' ');
}

} // namespace ringmaster
