// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/words.h"

#include "nodecore/base/utf8.h"

#include <QCoreApplication>

#include <cmath>

namespace ringmaster {
namespace {

QString unitText(const char* text)
{
    return QCoreApplication::translate("Units", text);
}

bool needsEscape(QChar c)
{
    const ushort u = c.unicode();
    const bool bidi = (u >= 0x200e && u <= 0x200f) || (u >= 0x202a && u <= 0x202e) ||
                      (u >= 0x2066 && u <= 0x2069) || u == 0x061c || u == 0xfeff;
    return u < 0x20 || (u >= 0x7f && u < 0xa0) || bidi || u == 0x2028 || u == 0x2029;
}

} // namespace

QString grouped(qint64 number)
{
    QString digits = QString::number(number);
    for (qsizetype at = digits.size() - 3; at > (number < 0 ? 1 : 0); at -= 3)
        digits.insert(at, QChar(0x202f));
    return digits;
}

QString rateWords(double perSecond)
{
    if (perSecond > 0 && perSecond < 9.95)
        return QString::number(perSecond, 'f', 1);
    return grouped(std::llround(perSecond));
}

QString counted(qint64 number, const QString& one, const QString& many)
{
    return grouped(number) + QLatin1Char(' ') + (number == 1 ? one : many);
}

QString sizeWords(qint64 bytes)
{
    if (bytes < 1000)
        return unitText("%1 B").arg(bytes);
    if (bytes < 1'000'000)
        return unitText("%1 kB").arg(static_cast<double>(bytes) / 1000, 0, 'f', 1);
    if (bytes < 1'000'000'000)
        return unitText("%1 MB").arg(static_cast<double>(bytes) / 1'000'000, 0, 'f', 1);
    return unitText("%1 GB").arg(static_cast<double>(bytes) / 1'000'000'000, 0, 'f', 1);
}

QString listed(const QStringList& names, const QString& word)
{
    if (names.size() < 2)
        return names.value(0);
    return names.mid(0, names.size() - 1).join(QStringLiteral(", ")) + QLatin1Char(' ') + word +
           QLatin1Char(' ') + names.last();
}

QString visibleText(const QString& text)
{
    QString visible;
    visible.reserve(text.size());
    for (const QChar c : text) {
        if (c == QLatin1Char('\n'))
            visible += QStringLiteral("\\n");
        else if (c == QLatin1Char('\t'))
            visible += QStringLiteral("\\t");
        else if (needsEscape(c))
            visible += QStringLiteral("\\u%1").arg(int{c.unicode()}, 4, 16, QLatin1Char('0'));
        else
            visible += c;
    }
    return visible;
}

QString visibleLines(const QString& text)
{
    QString visible;
    visible.reserve(text.size());
    for (const QChar c : text) {
        const bool isLayout = c == QLatin1Char('\n') || c == QLatin1Char('\t');
        visible += isLayout ? QString(c) : visibleText(c);
    }
    return visible;
}

bool isUtf8(const QByteArray& bytes)
{
    return bytes.isValidUtf8();
}

QString briefBytes(const QByteArray& bytes)
{
    constexpr qsizetype most = 48; // characters, of up to four bytes
    const QString text = visibleBytes(bytes.left(4 * most + 4));
    return text.size() > most ? text.left(most) + u'…' : text;
}

QString visibleBytes(const QByteArray& bytes)
{
    if (isUtf8(bytes))
        return visibleText(textFromUtf8(bytes));
    QString visible;
    for (const char c : bytes) {
        const auto byte = static_cast<uchar>(c);
        if (byte >= 0x20 && byte < 0x7f)
            visible += QLatin1Char(c);
        else
            visible += QStringLiteral("\\x%1").arg(byte, 2, 16, QLatin1Char('0'));
    }
    return visible;
}

} // namespace ringmaster
