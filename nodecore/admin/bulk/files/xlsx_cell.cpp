// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/xlsx_cell.h"

#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>

#include <cmath>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString withMatchesReplaced(const QString& text, const QRegularExpression& pattern,
                            QString (*replacement)(const QString&))
{
    QString result;
    qsizetype at = 0;
    for (const QRegularExpressionMatch& match : pattern.globalMatch(text)) {
        result += text.sliced(at, match.capturedStart() - at) + replacement(match.captured(1));
        at = match.capturedEnd();
    }
    return result + text.sliced(at);
}

// Excel stores 19.99 as 19.989999999999998, and other programs 1001 as 1001.0 or 1.001E3.
QString plainDecimal(const QString& stored, double number)
{
    static const QRegularExpression integer(uR"(\A-?[1-9]\d*\z)"_s);
    if (stored.contains(integer)) // may have more digits than a double
        return stored;
    return number == 0 ? u"0"_s : QString::number(number, 'f', QLocale::FloatingPointShortest);
}

} // namespace

NumberKind kindOfBuiltInFormat(int id)
{
    const auto isIn = [id](int first, int last) { return id >= first && id <= last; };
    if (id == 22 || id == 46)
        return id == 22 ? NumberKind::DateAndTime : NumberKind::Elapsed;
    if (isIn(18, 21) || isIn(32, 33) || isIn(45, 47))
        return NumberKind::Time;
    return isIn(14, 17) || isIn(27, 36) || isIn(50, 58) ? NumberKind::Date : NumberKind::Number;
}

NumberKind kindOfFormat(QString code)
{
    static const QRegularExpression literals(uR"("[^"]*"|[\\_*].|\[(?![hms]+\])[^\]]*\]|general|standard)"_s);
    code = code.left(256).toLower().remove(literals);
    const bool hasTime = code.contains(u'h') || code.contains(u's');
    if (code.contains(u'['))
        return NumberKind::Elapsed;
    if (code.contains(u'y') || code.contains(u'd') || (code.contains(u'm') && !hasTime))
        return hasTime ? NumberKind::DateAndTime : NumberKind::Date;
    return hasTime ? NumberKind::Time : NumberKind::Number;
}

NumberFormat numberFormatOf(const QString& code)
{
    const QString digits = code.left(256);
    return {.kind = kindOfFormat(code),
            .leastDigits = digits.count(u'0') == digits.size() ? digits.size() : 0};
}

QString withLeadingZeros(const QString& number, NumberFormat format)
{
    const bool isWhole =
        !number.isEmpty() && std::ranges::all_of(number, [](QChar each) { return each.isDigit(); });
    return isWhole ? number.rightJustified(format.leastDigits, u'0') : number;
}

QString textOfNumber(const QString& stored, NumberKind kind, DateSystem system)
{
    constexpr qint64 dayMs = 86'400'000;
    constexpr double year10000 = 2'958'466;
    bool isNumber = false;
    const double days = stored.toDouble(&isNumber);
    if (!isNumber || !std::isfinite(days))
        return stored;
    if (kind == NumberKind::Number || days < 0 || days >= year10000)
        return plainDecimal(stored, days);
    const qint64 ms = std::llround(days * dayMs);
    const QTime time = QTime::fromMSecsSinceStartOfDay(static_cast<int>(ms % dayMs));
    if (kind == NumberKind::Elapsed)
        return u"PT%1H%2M%3S"_s.arg(ms / 3'600'000)
            .arg(time.minute())
            .arg(time.second() + time.msec() / 1000.0);
    const QString clock = time.toString(time.msec() == 0 ? Qt::ISODate : Qt::ISODateWithMs);
    if (kind == NumberKind::Time && ms < dayMs)
        return clock;
    // Excel counts a 29 February 1900 as day 60.
    const QDate zero =
        system == DateSystem::From1904 ? QDate(1904, 1, 1) : QDate(1899, 12, days < 60 ? 31 : 30);
    const QString date = zero.addDays(ms / dayMs).toString(Qt::ISODate);
    return kind == NumberKind::Date && ms % dayMs == 0 ? date : date + u'T' + clock;
}

QString unescapedCellText(const QString& text)
{
    static const QRegularExpression escape(u"_x([0-9A-Fa-f]{4})_"_s);
    return text.contains(u"_x") ? withMatchesReplaced(text, escape,
                                                      [](const QString& code) {
                                                          return QString(QChar(code.toUShort(nullptr, 16)));
                                                      })
                                : text;
}

QString escapedCellText(const QString& text)
{
    static const QRegularExpression special(
        uR"(([\x00-\x08\x0b-\x1f\x{fffe}\x{ffff}]|_(?=x[0-9A-Fa-f]{4})))"_s);
    return withMatchesReplaced(text, special, [](const QString& one) {
        return u"_x%1_"_s.arg(QString::number(one.front().unicode(), 16).toUpper(), 4, u'0');
    });
}

} // namespace ringmaster
