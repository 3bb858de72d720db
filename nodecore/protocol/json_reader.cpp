// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/json_reader.h"

#include "nodecore/base/json_document.h"

#include <cmath>

namespace ringmaster {

using namespace Qt::StringLiterals;
using std::chrono::milliseconds;

std::expected<QJsonObject, QString> bodyObject(const QByteArray& json)
{
    QJsonParseError wrong;
    const QJsonDocument document = documentFrom(json, &wrong);
    if (wrong.error != QJsonParseError::NoError)
        return std::unexpected(u"%1 at byte %2"_s.arg(wrong.errorString()).arg(wrong.offset));
    if (!document.isObject())
        return std::unexpected(u"it has to be a JSON object"_s);
    return document.object();
}

JsonReader::JsonReader(QJsonObject object, JsonSource source, QString where)
    : m_object(std::move(object))
    , m_source(source)
    , m_where(std::move(where))
{}

QJsonValue JsonReader::take(Name name)
{
    const auto found = m_object.constFind(name);
    if (found == m_object.constEnd())
        return QJsonValue::Undefined;
    if (const qsizetype position = found - m_object.constBegin(); !m_taken.contains(position))
        m_taken.append(position);
    return found.value();
}

std::optional<bool> JsonReader::flag(Name name)
{
    const QJsonValue value = take(name);
    if (value.isBool())
        return value.toBool();
    return value.isUndefined() ? std::nullopt : reject(name, u"true or false"_s);
}

std::optional<double> JsonReader::number(Name name, double least, double most)
{
    const QJsonValue value = take(name);
    if (value.isUndefined())
        return std::nullopt;
    if (const double given = value.toDouble(NAN); given >= least && given <= most)
        return given;
    return reject(name, u"a number from %1 to %2"_s.arg(least, 0, 'g', 15).arg(most, 0, 'g', 15));
}

std::optional<qint64> JsonReader::integer(Name name, qint64 least, qint64 most)
{
    const QJsonValue value = take(name);
    return value.isUndefined() ? std::nullopt : asInteger(name, value, least, most);
}

std::optional<milliseconds> JsonReader::time(Name name, milliseconds least, milliseconds most)
{
    const auto value = number(name, static_cast<double>(least.count()), static_cast<double>(most.count()));
    if (!value)
        return std::nullopt;
    if (std::trunc(*value) != *value)
        return reject(name, u"a whole number of milliseconds"_s);
    return milliseconds(static_cast<qint64>(*value));
}

std::optional<QString> JsonReader::text(Name name, qsizetype maxLength)
{
    const QJsonValue value = take(name);
    return value.isUndefined() ? std::nullopt : asText(name, value, maxLength);
}

std::optional<QString> JsonReader::oneOf(Name name, const QStringList& words)
{
    const QJsonValue value = take(name);
    if (value.isString() && words.contains(value.toString()))
        return value.toString();
    return value.isUndefined() ? std::nullopt : reject(name, u"one of "_s + words.join(u", "_s));
}

std::optional<QJsonObject> JsonReader::object(Name name)
{
    const QJsonValue value = take(name);
    if (value.isObject())
        return value.toObject();
    return value.isUndefined() ? std::nullopt : reject(name, u"an object"_s);
}

std::optional<QJsonArray> JsonReader::array(Name name, qsizetype most)
{
    const QJsonValue value = take(name);
    if (value.isUndefined())
        return std::nullopt;
    if (value.isArray() && value.toArray().size() <= most)
        return value.toArray();
    return reject(name, most == unlimited ? u"an array"_s : u"a list of at most %1 entries"_s.arg(most));
}

std::optional<QByteArray> JsonReader::bytes(Name name)
{
    if (take(name).isUndefined())
        take(Name(QByteArray(name.data(), name.size()) + "_base64"));
    return bytesField(m_object, name);
}

double JsonReader::numberOr(Name name, double otherwise)
{
    constexpr double largest = std::numeric_limits<double>::max();
    return take(name).isNull() ? otherwise : number(name, -largest, largest).value_or(otherwise);
}

qint64 JsonReader::integerOr(Name name, qint64 otherwise)
{
    using Limits = std::numeric_limits<qint64>;
    return integer(name, Limits::min(), Limits::max()).value_or(otherwise);
}

int JsonReader::smallIntegerOr(Name name, int otherwise)
{
    return static_cast<int>(integer(name, -1, 1'000'000'000).value_or(otherwise));
}

QString JsonReader::textOr(Name name, qsizetype maxLength, const QString& otherwise)
{
    return take(name).isNull() ? otherwise : text(name, maxLength).value_or(otherwise);
}

QJsonObject JsonReader::child(Name name)
{
    return take(name).isNull() ? QJsonObject() : object(name).value_or(QJsonObject());
}

void JsonReader::require(Name name)
{
    if (!has(name))
        reject(name, u"given"_s);
}

QString JsonReader::requiredText(Name name, qsizetype maxLength)
{
    QString value = textOr(name, maxLength, {});
    if (value.isEmpty())
        reject(name, u"a text that is not empty"_s);
    return value;
}

size_t JsonReader::requiredChoice(Name name, std::span<const char* const> words)
{
    const QString given = take(name).toString();
    for (size_t i = 0; i < words.size(); ++i) {
        if (given == Name(words[i]))
            return i;
    }
    QStringList known;
    for (const char* each : words)
        known.append(Name(each));
    reject(name, u"one of "_s + known.join(u", "_s));
    return 0;
}

std::optional<qint64> JsonReader::asInteger(Name name, const QJsonValue& value, qint64 least, qint64 most)
{
    // toInteger() returns its argument if the value is not a whole number.
    if (const qint64 given = value.toInteger(0);
        given == value.toInteger(1) && given >= least && given <= most)
        return given;
    return reject(name, u"a whole number from %1 to %2"_s.arg(least).arg(most));
}

std::optional<QString> JsonReader::asText(Name name, const QJsonValue& value, qsizetype maxLength)
{
    if (QString given = value.toString(); value.isString() && given.size() <= maxLength)
        return given;
    return reject(name,
                  maxLength == unlimited ? u"a text"_s : u"a text of at most %1 characters"_s.arg(maxLength));
}

std::nullopt_t JsonReader::reject(const QString& name, const QString& expected)
{
    switch (m_source) {
    case JsonSource::Request:
        fail(u"\"%1\"%2 has to be %3"_s.arg(name, placeText(), expected));
        break;
    case JsonSource::File:
        fail(u"\"%1\" must be %2"_s.arg(name, expected));
        break;
    case JsonSource::Answer:
        fail(
            u"the answer's field \"%1%2\" is missing, of a wrong kind or too large"_s.arg(placeText(), name));
        break;
    }
    return std::nullopt;
}

void JsonReader::fail(const QString& problem)
{
    if (!m_problem)
        m_problem = problem;
}

std::optional<QString> JsonReader::problem() const
{
    if (m_problem || m_source == JsonSource::Answer || m_taken.size() == m_object.size())
        return m_problem;
    qsizetype position = 0;
    while (m_taken.contains(position))
        ++position;
    const QString unknown = (m_object.constBegin() + position).key().left(maxWordLength);
    return m_source == JsonSource::File ? u"the field \"%1\" is unknown"_s.arg(unknown)
                                        : u"\"%1\" is unknown%2"_s.arg(unknown, placeText());
}

QString JsonReader::placeText() const
{
    if (m_where.isEmpty())
        return {};
    return m_source == JsonSource::Answer ? m_where + u'.' : u' ' + m_where;
}

} // namespace ringmaster
