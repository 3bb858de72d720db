// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the fields of one JSON object strictly, and remembers the first problem. Private to this room.
#pragma once

#include "nodecore/lab/recording/line_fields.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QVarLengthArray>

#include <span>

namespace ringmaster::recording {

class FieldReader {
public:
    explicit FieldReader(QJsonObject object)
        : m_object(std::move(object))
    {}

    // Returns the first problem, or names a field that nobody has read. Empty if the object is sound.
    QString problem() const;

    void time(const char* name, Time& value);
    void number(const char* name, int& value, Range range);
    void number(const char* name, std::optional<int>& value, Range range);
    void flag(const char* name, bool& value);
    void text(const char* name, QString& value, qsizetype most);
    void texts(const char* name, QStringList& values, qsizetype mostEach);
    void numbers(const char* name, QList<int>& values, Range range, qsizetype most);

    template <class Enum>
    void word(const char* name, Enum& value, std::span<const char* const> words)
    {
        value = static_cast<Enum>(indexOfWord(name, words));
    }

    template <class T, class Fields>
    void objects(const char* name, QList<T>& values, qsizetype most, const Fields& fields)
    {
        for (const QJsonValue& each : list(name, most)) {
            FieldReader inner(each.toObject());
            fields(inner, values.emplaceBack());
            if (!each.isObject())
                refuse(name, QStringLiteral("a list of objects"));
            else if (m_problem.isEmpty())
                m_problem = inner.problem();
        }
    }

private:
    QJsonValue take(const char* name);
    QJsonArray list(const char* name, qsizetype most);
    size_t indexOfWord(const char* name, std::span<const char* const> words);
    qint64 asNumber(const char* name, const QJsonValue& value, qint64 least, qint64 most);
    QString asText(const char* name, const QJsonValue& value, qsizetype most);
    void refuse(const char* name, const QString& expected);

    const QJsonObject m_object;
    QVarLengthArray<QLatin1StringView, 16> m_taken; // the fields that exist and were read
    QString m_problem;
};

} // namespace ringmaster::recording
