// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the fields of an untrusted JSON object. Read all fields first, then call failed() once. The reader
// remembers the first field with a wrong type or size, and returns defaults for such fields.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/protocol/words/api_word.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QString>

#include <cmath>

namespace ringmaster {

inline constexpr qsizetype maxNameLength = 256; // of the names of nodes, zones and clusters
inline constexpr qsizetype maxWordLength = 64;

class AnswerReader {
public:
    // where: the object's name for error messages; may be empty.
    AnswerReader(QJsonObject object, QString where)
        : m_object(std::move(object))
        , m_where(std::move(where))
    {}

    const QJsonObject& object() const { return m_object; }
    bool failed() const { return !m_problem.isEmpty(); }
    QString problem() const { return m_problem; }
    bool has(QLatin1StringView name) const { return m_object.contains(name); }

    void fail(const QString& name)
    {
        if (m_problem.isEmpty())
            m_problem = QStringLiteral("the answer's field \"%1%2\" is missing, of a wrong kind or too large")
                            .arg(m_where.isEmpty() ? QString() : m_where + QLatin1Char('.'), name);
    }

    // Fails if the answer lacks this field; it may be null or empty.
    void require(QLatin1StringView name)
    {
        if (!has(name))
            fail(name);
    }

    QString text(QLatin1StringView name, qsizetype maxLength, const QString& otherwise)
    {
        const QJsonValue value = m_object.value(name);
        if (value.isUndefined() || value.isNull())
            return otherwise;
        if (!value.isString() || value.toString().size() > maxLength) {
            fail(name);
            return otherwise;
        }
        return value.toString();
    }
    QString requiredText(QLatin1StringView name, qsizetype maxLength)
    {
        const QString value = text(name, maxLength, {});
        if (value.isEmpty())
            fail(name);
        return value;
    }
    // Reads the word of an enum. Words that only later versions know are kept as text.
    template <class Enum>
    ApiWord<Enum> word(QLatin1StringView name, ApiWord<Enum> otherwise = {})
    {
        const QString read = text(name, maxWordLength, {});
        return read.isEmpty() ? otherwise : ApiWord<Enum>(read);
    }
    template <class Enum>
    ApiWord<Enum> requiredWord(QLatin1StringView name)
    {
        return ApiWord<Enum>(requiredText(name, maxWordLength));
    }
    bool boolean(QLatin1StringView name, bool otherwise)
    {
        const QJsonValue value = m_object.value(name);
        if (!value.isUndefined() && !value.isBool())
            fail(name);
        return value.toBool(otherwise);
    }
    double number(QLatin1StringView name, double otherwise)
    {
        const QJsonValue value = m_object.value(name);
        if (value.isUndefined() || value.isNull())
            return otherwise;
        if (!value.isDouble() || !std::isfinite(value.toDouble()))
            fail(name);
        return value.toDouble(otherwise);
    }
    qint64 integer(QLatin1StringView name, qint64 otherwise)
    {
        const QJsonValue value = m_object.value(name);
        // toInteger() returns its argument if the value is not a whole number.
        if (!value.isUndefined() && value.toInteger(0) != value.toInteger(1))
            fail(name);
        return value.toInteger(otherwise);
    }
    int smallInteger(QLatin1StringView name, int otherwise)
    {
        const qint64 value = integer(name, otherwise);
        if (value < -1 || value > 1000000000) {
            fail(name);
            return otherwise;
        }
        return static_cast<int>(value);
    }
    QJsonObject child(QLatin1StringView name)
    {
        const QJsonValue value = m_object.value(name);
        if (!value.isUndefined() && !value.isNull() && !value.isObject())
            fail(name);
        return value.toObject();
    }
    // Calls visit with a reader for each object of the array. Keeps the first error.
    template <class Visit>
    void each(QLatin1StringView name, qsizetype most, Visit visit)
    {
        const QJsonValue value = m_object.value(name);
        if (value.isUndefined())
            return;
        const QJsonArray array = value.toArray();
        if (!value.isArray() || array.size() > most)
            fail(name);
        for (qsizetype i = 0; i < array.size() && !failed(); ++i) {
            AnswerReader one(array.at(i).toObject(), QStringLiteral("%1[%2]").arg(name).arg(i));
            if (array.at(i).isObject())
                visit(one);
            else
                one.fail({});
            if (one.failed())
                m_problem = one.problem();
        }
    }

private:
    QJsonObject m_object;
    QString m_where;
    QString m_problem;
};

// Returns the value that was read, or the reader's problem.
template <class T>
tl::expected<T, QString> finished(const AnswerReader& reader, T value)
{
    if (reader.failed())
        return tl::make_unexpected(reader.problem());
    return value;
}

} // namespace ringmaster
