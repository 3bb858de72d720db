// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/value_reader.h"

#include "app/common/nearest_word.h"
#include "nodecore/base/typed_text.h"
#include "nodecore/io/stream/address.h"

#include <QMap>
#include <QRegularExpression>

namespace ringmaster::cli {

namespace {

constexpr qsizetype longestValueShown = 100;

QString quoted(const QString& text)
{
    return QLatin1Char('"') + text.left(longestValueShown) + QLatin1Char('"');
}

} // namespace

QString ValueReader::text(const QString& name, const QString& byDefault) const
{
    const auto found = m_values.constFind(name);
    return found == m_values.constEnd() ? byDefault : found->text;
}

qint64 ValueReader::number(const QString& name, qint64 byDefault, qint64 least, qint64 most)
{
    if (!has(name))
        return byDefault;
    bool isNumber = false;
    const qint64 value = text(name).toLongLong(&isNumber);
    if (isNumber && value >= least && value <= most)
        return value;
    fail(name,
         QStringLiteral("%1 is not a number from %2 to %3.").arg(quoted(text(name))).arg(least).arg(most));
    return byDefault;
}

std::chrono::seconds ValueReader::duration(const QString& name, std::chrono::seconds byDefault,
                                           std::chrono::seconds least, std::chrono::seconds most)
{
    if (!has(name))
        return byDefault;
    const QMap<QChar, qint64> units{{u's', 1}, {u'm', 60}, {u'h', 3600}, {u'd', 24 * 3600}};
    const QString given = text(name);
    bool isNumber = false;
    const qint64 count = given.chopped(given.isEmpty() ? 0 : 1).toLongLong(&isNumber);
    const qint64 unit = given.isEmpty() ? 0 : units.value(given.back());
    if (!isNumber || unit == 0 || count < 0 || count > most.count()) {
        fail(name, QStringLiteral("%1 is not a duration such as 90s, 10m, 2h or 1d.").arg(quoted(given)));
        return byDefault;
    }
    const std::chrono::seconds value(count * unit);
    if (value >= least && value <= most)
        return value;
    const QChar unitOfMost = most < std::chrono::days(1) ? u's' : u'd';
    fail(name, QStringLiteral("%1 is outside the range %2s to %3%4.")
                   .arg(quoted(given))
                   .arg(least.count())
                   .arg(most.count() / units.value(unitOfMost))
                   .arg(unitOfMost));
    return byDefault;
}

qint64 ValueReader::size(const QString& name, qint64 byDefault)
{
    if (!has(name))
        return byDefault;
    static const QRegularExpression pattern(QStringLiteral("\\A(?:0|([0-9]{1,7})([MG])(?:iB)?)\\z"));
    const QRegularExpressionMatch match = pattern.match(text(name));
    if (match.hasMatch())
        return match.captured(1).toLongLong() << (match.captured(2) == u"G" ? 30 : 20);
    fail(name, QStringLiteral("%1 is not a size such as 64M or 2G.").arg(quoted(text(name))));
    return byDefault;
}

double ValueReader::real(const QString& name, double byDefault, double least, double most)
{
    if (!has(name))
        return byDefault;
    bool isNumber = false;
    const double value = text(name).toDouble(&isNumber);
    if (isNumber && value >= least && value <= most)
        return value;
    fail(name,
         QStringLiteral("%1 is not a number from %2 to %3.").arg(quoted(text(name))).arg(least).arg(most));
    return byDefault;
}

int ValueReader::choice(const QString& name, const QStringList& words, int byDefault)
{
    if (!has(name))
        return byDefault;
    const qsizetype index = words.indexOf(text(name).toLower());
    if (index >= 0)
        return static_cast<int>(index);
    fail(name, QStringLiteral("%1 is not one of %2%3")
                   .arg(quoted(text(name)), words.join(QStringLiteral(", ")), suggestion(text(name), words)));
    return byDefault;
}

bool ValueReader::flag(const QString& name)
{
    static const QStringList on = typedList(QStringLiteral("true yes on 1"));
    static const QStringList off = typedList(QStringLiteral("false no off 0"));
    const QString given = text(name, off.first()).toLower();
    if (!on.contains(given) && !off.contains(given))
        fail(name, QStringLiteral("%1 is not one of false, true.").arg(quoted(text(name))));
    return on.contains(given);
}

QString ValueReader::address(const QString& name, const QString& byDefault)
{
    const QString given = text(name, byDefault);
    const auto parsed = HostPort::parse(given);
    if (parsed)
        return parsed->toString();
    fail(name, parsed.error().message);
    return byDefault;
}

QStringList ValueReader::list(const QString& name)
{
    if (text(name).contains(QRegularExpression(QStringLiteral("[\"';]"))))
        fail(name, QStringLiteral("write a list as in a,b without quotes or semicolons."));
    return typedList(text(name));
}

QString ValueReader::checked(const QString& name, const QString& byDefault,
                             const std::function<bool(const QString&)>& isValid, const QString& what)
{
    const QString given = text(name, byDefault);
    if (has(name) && !isValid(given))
        fail(name, QStringLiteral("%1 is not %2").arg(quoted(given), what));
    return given;
}

void ValueReader::require(const QString& name, const QString& why)
{
    if (text(name).isEmpty() && !m_error)
        m_error = Error{ErrorCode::Malformed, QStringLiteral("--%1 is missing: %2").arg(name, why)};
}

void ValueReader::fail(const QString& name, const QString& message)
{
    if (!m_error)
        m_error = Error{ErrorCode::Malformed, QStringLiteral("%1: %2").arg(where(name), message)};
}

} // namespace ringmaster::cli
