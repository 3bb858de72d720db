// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/column_names.h"

#include "nodecore/client/client_ttl.h"
#include "nodecore/engine/version/expiry.h"

#include <QDateTime>
#include <QRegularExpression>

#include <cmath>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

double secondsUntil(double secondsSince1970)
{
    const double left = secondsSince1970 - static_cast<double>(QDateTime::currentMSecsSinceEpoch()) / 1000;
    return left > 0 ? left : -1;
}

// Returns NaN if the text is no time.
double secondsIn(const QString& name, const QString& text)
{
    // No TTL is as long as the time from 1970 to 2001, and no time in seconds as large as that in ms.
    constexpr double firstMoment = 1e9;
    bool isNumber = false;
    double number = text.toDouble(&isNumber);
    if (text.isEmpty() || text == u"null" || (isNumber && (number == 0 || number == -1)))
        return 0;
    if (!isNumber) {
        if (const auto duration = parseTtl(text))
            return static_cast<double>(duration->count());
        const QDateTime moment = QDateTime::fromString(text, Qt::ISODate);
        const qint64 toUtc = moment.timeSpec() == Qt::LocalTime ? moment.offsetFromUtc() : 0;
        return moment.isValid() ? secondsUntil(static_cast<double>(moment.toSecsSinceEpoch() + toUtc)) : NAN;
    }
    if (name.endsWith(u"ms") || name == u"pttl" || number >= firstMoment * 1000)
        number /= 1000;
    if (number >= firstMoment)
        return secondsUntil(number);
    const bool isMoment = name.startsWith(u"expir") && !name.contains(u"in");
    return number > 0 && !isMoment ? number : NAN;
}

} // namespace

QString plainName(const QByteArray& name)
{
    constexpr qsizetype longestName = 256;
    return QString::fromUtf8(name.left(longestName))
        .normalized(QString::NormalizationForm_C)
        .toCaseFolded()
        .removeIf([](QChar c) { return c.isSpace() || c == u'_' || c == u'-' || c == u'.'; });
}

qsizetype columnNamed(const QByteArrayList& names, const QStringList& wanted)
{
    for (const QString& name : wanted) {
        if (const qsizetype exact = names.indexOf(name.toUtf8()); exact >= 0)
            return exact;
        if (const auto found = std::ranges::find(names, plainName(name.toUtf8()), plainName);
            found != names.end())
            return found - names.begin();
    }
    return -1;
}

QString nameList(const QByteArrayList& names)
{
    constexpr qsizetype longest = 200;
    const QString all = QString::fromUtf8(names.join(", ").left(4 * longest + 4)).simplified();
    return all.size() > longest ? all.left(longest) + u'…' : all;
}

bool namesExpiry(const QByteArray& name)
{
    static const QRegularExpression expiry(
        u"^(p?ttl|timetolive|expir(es?|y|ation)(at|in|on|time|date)?)(s|secs?|seconds|ms)?$"_s);
    return expiry.match(plainName(name)).hasMatch();
}

Result<std::chrono::seconds> ttlInColumn(const QByteArray& name, const QByteArray& text)
{
    const double seconds = std::ceil(secondsIn(plainName(name), QString::fromUtf8(text).trimmed()));
    if (seconds <= static_cast<double>(maxTtl.count()))
        return std::chrono::seconds(static_cast<qint64>(seconds));
    return failure(ErrorCode::Malformed,
                   u"\"%1\" is %2, which is no expiry within ten years; --ttl-column none ignores it"_s.arg(
                       nameList({name}), nameList({text})));
}

} // namespace ringmaster
