// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/expiry_column.h"

#include "nodecore/admin/bulk/files/column_names.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/engine/version/expiry.h"

#include <QDateTime>
#include <QHash>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using UnitWords = QHash<QString, ExpiryColumn::Unit>;

const UnitWords& timeUnits()
{
    static const UnitWords all = [] {
        const std::pair<ExpiryColumn::Unit, QString> units[] = {
            {{.seconds = 1e-9}, u"ns nanos nanoseconds"_s},
            {{.seconds = 1e-6}, u"us usec micros microseconds"_s},
            {{.seconds = 1e-3}, u"ms msec msecs millis milliseconds"_s},
            {{.seconds = 1}, u"s sec secs second seconds sekunden"_s},
            {{.seconds = 60}, u"m min mins minute minutes minuten minutos"_s},
            {{.seconds = 3600}, u"h hr hrs hour hours stunden heures horas"_s},
            {{.seconds = 86'400}, u"d day days tage tagen jours días dias"_s},
            {{.seconds = 604'800}, u"w wk wks week weeks wochen semaines semanas"_s},
            {{.months = 1}, u"mo month months monate monaten mois meses"_s},
            {{.months = 12}, u"y yr yrs year years jahre jahren ans años"_s}};
        UnitWords words;
        for (const auto& [unit, names] : units) {
            for (const QString& word : names.split(u' '))
                words.insert(word, unit);
        }
        return words;
    }();
    return all;
}

// Returns what follows the usual name of an expiry: "days" of "expires_in_days".
std::optional<QString> restOfExpiryName(const QByteArray& name)
{
    static const QRegularExpression expiry(
        u"^(?:p?ttl|timetolive|expir(?:es?|y|ation)(?:at|on|time|date|after)?)(?:in)?(.*)$"_s);
    const auto match = expiry.match(plainName(name).remove(u'(').remove(u')').remove(u'[').remove(u']'));
    return match.hasMatch() ? std::optional(match.captured(1)) : std::nullopt;
}

// Returns the key of timeUnits() that stands in the name; empty if there is none.
QString unitWordIn(const QByteArray& name)
{
    static const QRegularExpression gap(uR"(\P{L}+|(?<=\p{Ll})(?=\p{Lu}))"_s);
    const QString rest = restOfExpiryName(name).value_or(QString());
    if (timeUnits().contains(rest))
        return rest;
    const QStringList words = QString::fromUtf8(name.left(256)).split(gap, Qt::SkipEmptyParts);
    for (qsizetype at = words.size() - 1; at >= 0; --at) {
        // A short word is a unit only at the end: "min_ttl" is a minimum.
        const QString word = words[at].toCaseFolded();
        if (timeUnits().contains(word) && (at == words.size() - 1 || (word.size() > 3 && word != u"second")))
            return word;
    }
    // Plurals such as "terms" and "items" name no unit.
    static const QRegularExpression milliseconds(u"^pttl$|(?<!ter|ite|for|gra|ste|tea|roo)ms$"_s);
    return plainName(name).contains(milliseconds) ? u"ms"_s : QString();
}

// "expiry_month" and "expiry_year" are parts of a date.
bool isPartOfDate(const QString& word)
{
    static const QStringList parts = u"minute hour day week month year m d w y mo yr"_s.split(u' ');
    return parts.contains(word);
}

std::optional<ColumnExpiry> expiryAfter(double seconds)
{
    if (seconds > static_cast<double>(maxTtl.count()))
        return std::nullopt;
    return ColumnExpiry{.ttl = std::chrono::seconds(static_cast<qint64>(std::ceil(seconds)))};
}

std::optional<ColumnExpiry> expiryAt(double msSince1970)
{
    const double left = (msSince1970 - static_cast<double>(QDateTime::currentMSecsSinceEpoch())) / 1000;
    std::optional<ColumnExpiry> expiry = expiryAfter(left > 0 ? left : -1);
    if (expiry)
        expiry->expiresMs = static_cast<qint64>(msSince1970);
    return expiry;
}

} // namespace

bool namesExpiry(const QByteArray& name)
{
    const std::optional<QString> rest = restOfExpiryName(name);
    return rest && (rest->isEmpty() || (timeUnits().contains(*rest) &&
                                        !(isPartOfDate(*rest) && plainName(name).startsWith(u"expir"))));
}

ExpiryColumn::ExpiryColumn(const QByteArray& name)
    : m_name(name)
{
    static const QRegularExpression duration(u"^expir(es?|y|ation)(in|after)"_s);
    const QString word = unitWordIn(name);
    const QString plain = plainName(name);
    m_unit = timeUnits().value(word);
    const bool isLongUnit = (m_unit.seconds > 1 || m_unit.months > 0) && !isPartOfDate(word);
    m_holdsMoments = plain.startsWith(u"expir") && !plain.contains(duration) && !isLongUnit;
}

std::optional<ColumnExpiry> ExpiryColumn::expiryOfNumber(double number) const
{
    // No TTL is as long as the time from 1970 to 2001, and no time in seconds as large as that in ms.
    constexpr double firstMoment = 1e9;
    constexpr double mostMonths = 1200;
    if (!(number > 0))
        return std::nullopt;
    if (m_unit.months > 0) {
        const double months = number * m_unit.months;
        if (m_holdsMoments || months > mostMonths || months != std::floor(months))
            return std::nullopt;
        const QDateTime now = QDateTime::currentDateTimeUtc();
        return expiryAfter(static_cast<double>(now.secsTo(now.addMonths(static_cast<int>(months)))));
    }
    // To the microsecond, so that 1.1 hours are 3960 s, not a little more.
    const double seconds = std::max(1.0, std::round(number * m_unit.seconds * 1e6)) / 1e6;
    if (seconds >= firstMoment && m_unit.seconds <= 1)
        return expiryAt(std::round(seconds >= firstMoment * 1000 ? seconds : seconds * 1000));
    return m_holdsMoments ? std::nullopt : expiryAfter(seconds);
}

std::optional<ColumnExpiry> ExpiryColumn::expiryOfText(const QString& text) const
{
    bool isNumber = false;
    const double number = text.toDouble(&isNumber);
    if (text.isEmpty() || text == u"null" || (isNumber && (number == 0 || number == -1)))
        return ColumnExpiry();
    if (isNumber)
        return expiryOfNumber(number);
    if (const auto duration = parseTtl(text))
        return ColumnExpiry{.ttl = *duration};
    const QDateTime moment = QDateTime::fromString(text, Qt::ISODate);
    if (!moment.isValid())
        return std::nullopt;
    const qint64 toUtc = moment.timeSpec() == Qt::LocalTime ? moment.offsetFromUtc() : 0;
    return expiryAt(static_cast<double>(moment.toMSecsSinceEpoch() + toUtc * 1000));
}

Result<ColumnExpiry> ExpiryColumn::expiryIn(const QByteArray& text) const
{
    if (const std::optional<ColumnExpiry> expiry = expiryOfText(QString::fromUtf8(text).trimmed()))
        return *expiry;
    return failure(ErrorCode::Malformed,
                   u"\"%1\" is %2, which is no expiry within ten years; --ttl-column none ignores it"_s.arg(
                       nameList({m_name}), nameList({text})));
}

} // namespace ringmaster
