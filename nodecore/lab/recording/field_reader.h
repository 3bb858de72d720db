// SPDX-License-Identifier: GPL-3.0-or-later
// The reading `Io` of line_fields.h: stores what a JsonReader reads into the fields of a value. Private to
// this folder.
#pragma once

#include "nodecore/lab/recording/line_fields.h"
#include "nodecore/protocol/json_reader.h"

#include <span>

namespace ringmaster::recording {

class FieldReader {
public:
    explicit FieldReader(JsonReader& json)
        : m_json(json)
    {}

    void time(const char* name, Time& value)
    {
        value = Time(m_json.asInteger(Name(name), m_json.take(Name(name)), 0, maxTime.count()).value_or(0));
    }
    void number(const char* name, int& value, Range range)
    {
        value = inRange(name, m_json.take(Name(name)), range);
    }
    void number(const char* name, std::optional<int>& value, Range range)
    {
        if (m_json.has(Name(name)))
            number(name, value.emplace(), range);
    }
    void flag(const char* name, bool& value) { value = m_json.flagOr(Name(name), false); }
    void text(const char* name, QString& value, qsizetype most)
    {
        value = m_json.text(Name(name), most).value_or(value);
    }
    void texts(const char* name, QStringList& values, qsizetype mostEach)
    {
        for (const QJsonValue each : m_json.array(Name(name), maxListLength).value_or(QJsonArray()))
            values.append(m_json.asText(Name(name), each, mostEach).value_or(QString()));
    }
    void numbers(const char* name, QList<int>& values, Range range, qsizetype most)
    {
        for (const QJsonValue each : m_json.array(Name(name), most).value_or(QJsonArray()))
            values.append(inRange(name, each, range));
    }
    template <class Enum>
    void word(const char* name, Enum& value, std::span<const char* const> words)
    {
        value = static_cast<Enum>(m_json.requiredChoice(Name(name), words));
    }
    template <class T, class Fields>
    void objects(const char* name, QList<T>& values, qsizetype most, const Fields& fields)
    {
        m_json.each(Name(name), most, [&](JsonReader& one) {
            FieldReader inner(one);
            fields(inner, values.emplaceBack());
        });
    }

private:
    using Name = JsonReader::Name;

    int inRange(const char* name, const QJsonValue& value, Range range)
    {
        return static_cast<int>(
            m_json.asInteger(Name(name), value, range.least, range.most).value_or(range.least));
    }

    JsonReader& m_json;
};

} // namespace ringmaster::recording
