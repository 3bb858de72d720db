// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/recording/field_reader.h"

namespace ringmaster::recording {

using namespace Qt::StringLiterals;

QString FieldReader::problem() const
{
    if (!m_problem.isEmpty() || m_taken.size() == m_object.size())
        return m_problem;
    QStringList unknown = m_object.keys();
    for (const QLatin1StringView name : m_taken)
        unknown.removeOne(name);
    return u"the field \"%1\" is unknown"_s.arg(unknown.value(0).left(maxNameLength));
}

void FieldReader::time(const char* name, Time& value)
{
    value = Time(asNumber(name, take(name), 0, maxTime.count()));
}

void FieldReader::number(const char* name, int& value, Range range)
{
    value = static_cast<int>(asNumber(name, take(name), range.least, range.most));
}

void FieldReader::number(const char* name, std::optional<int>& value, Range range)
{
    if (m_object.contains(QLatin1StringView(name)))
        number(name, value.emplace(), range);
}

void FieldReader::flag(const char* name, bool& value)
{
    const QJsonValue given = take(name);
    if (!given.isUndefined() && !given.isBool())
        refuse(name, u"true or false"_s);
    value = given.toBool();
}

void FieldReader::text(const char* name, QString& value, qsizetype most)
{
    if (const QJsonValue given = take(name); !given.isUndefined())
        value = asText(name, given, most);
}

void FieldReader::texts(const char* name, QStringList& values, qsizetype mostEach)
{
    for (const QJsonValue& each : list(name, maxListLength))
        values.append(asText(name, each, mostEach));
}

void FieldReader::numbers(const char* name, QList<int>& values, Range range, qsizetype most)
{
    for (const QJsonValue& each : list(name, most))
        values.append(static_cast<int>(asNumber(name, each, range.least, range.most)));
}

QJsonValue FieldReader::take(const char* name)
{
    const QJsonValue value = m_object.value(QLatin1StringView(name));
    if (!value.isUndefined())
        m_taken.append(QLatin1StringView(name));
    return value;
}

QJsonArray FieldReader::list(const char* name, qsizetype most)
{
    const QJsonValue given = take(name);
    if (given.isUndefined() || (given.isArray() && given.toArray().size() <= most))
        return given.toArray();
    refuse(name, u"a list of at most %1 entries"_s.arg(most));
    return {};
}

size_t FieldReader::indexOfWord(const char* name, std::span<const char* const> words)
{
    const QString given = take(name).toString();
    for (size_t i = 0; i < words.size(); ++i) {
        if (given == QLatin1StringView(words[i]))
            return i;
    }
    QStringList known;
    for (const char* word : words)
        known.append(QString::fromLatin1(word));
    refuse(name, u"one of "_s + known.join(u", "_s));
    return 0;
}

qint64 FieldReader::asNumber(const char* name, const QJsonValue& value, qint64 least, qint64 most)
{
    const qint64 number = value.toInteger(least - 1);
    if (number >= least && number <= most)
        return number;
    refuse(name, u"a whole number from %1 to %2"_s.arg(least).arg(most));
    return least;
}

QString FieldReader::asText(const char* name, const QJsonValue& value, qsizetype most)
{
    QString given = value.toString();
    if (value.isString() && given.size() <= most)
        return given;
    refuse(name, u"a text of at most %1 characters"_s.arg(most));
    return {};
}

void FieldReader::refuse(const char* name, const QString& expected)
{
    if (m_problem.isEmpty())
        m_problem = u"\"%1\" must be %2"_s.arg(QLatin1StringView(name), expected);
}

} // namespace ringmaster::recording
