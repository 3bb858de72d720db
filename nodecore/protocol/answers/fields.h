// SPDX-License-Identifier: GPL-3.0-or-later
// Writes and reads an answer of the API from the one list of its fields. The list stands in the answer's
// struct, and needs no header:
//
//     struct Flow {
//         QString from;
//         qint64 bytes = 0;
//
//         static void fields(auto& json, auto& flow)
//         {
//             json("from", flow.from, {.isRequired = true});
//             json("bytes", flow.bytes);
//         }
//     };
//
// A field is a bool, a number, a Slot, an id (in hexadecimal), a QString, a QByteArray (as NAME or
// NAME_base64), an ApiWord, a clock, a struct with its own list, a QList, or a std::optional, which is left
// out while it is empty. The reader leaves the member of a missing field as it is. A list has three more
// kinds of entry:
//
// - json.object(name, list): an object whose fields are members of the same struct.
// - json.onlyWritten(list): fields that only the node writes, for other programs. They may be computed.
// - json.check(name, isValid): after a field, a further condition without which the reader refuses the
// answer.
#pragma once

#include "nodecore/base/json_document.h"
#include "nodecore/base/types.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/json_writer.h"

#include <QList>
#include <QMap>
#include <QStringList>

#include <chrono>
#include <concepts>
#include <expected>
#include <optional>
#include <utility>

namespace ringmaster {

// A clock: actors (16 hexadecimal digits) with their counters, sorted by actor. A QMap is a clock, too.
using ClockEntries = QList<std::pair<QString, quint64>>;

struct FieldRule {
    // The reader's bound for the characters of a text, or the entries of a list. 0: as for the name of a
    // node, or for a list of nodes.
    qsizetype most = 0;
    bool isRequired = false; // the reader refuses the answer if the field is missing, or an empty text
    bool isWritten = true;   // false: the writer leaves the field out
    bool isNullable = false; // of a text: null stands for the empty text, which a required field may then be

    qsizetype mostCharacters() const { return most > 0 ? most : maxNameLength; }
    qsizetype mostEntries() const { return most > 0 ? most : 4096; }
};

class FieldWriter {
public:
    enum class Fields { All, ThoseRead };

    explicit FieldWriter(JsonWriter& json, Fields fields = Fields::All)
        : m_json(json)
        , m_fields(fields)
    {}

    template <class T>
    void operator()(QByteArrayView name, const T& value, FieldRule rule = {})
    {
        if constexpr (std::same_as<T, QString>) {
            if (rule.isNullable && value.isEmpty())
                return field(name, nullptr);
        }
        if (rule.isWritten)
            field(name, value);
    }
    void object(QByteArrayView name, const auto& list, FieldRule = {})
    {
        m_json.objectField(name, [&] { list(*this); });
    }
    void check(QByteArrayView, bool) {}
    void onlyWritten(const auto& list)
    {
        if (m_fields == Fields::All)
            list(*this);
    }

    // Writes a value without a name.
    template <class Answer>
    void write(const Answer& answer)
    {
        m_json.beginObject();
        Answer::fields(*this, answer);
        m_json.endObject();
    }
    template <class T>
    void write(const QList<T>& list)
    {
        m_json.beginArray();
        for (const T& entry : list)
            write(entry);
        m_json.endArray();
    }
    template <class Enum>
    void write(const ApiWord<Enum>& word)
    {
        m_json.text(word.text());
    }
    template <class Tag>
    void write(const StrongId<Tag>& id)
    {
        m_json.hex(id.value);
    }
    void write(std::nullptr_t) { m_json.null(); }
    void write(const QString& text) { m_json.text(text); }
    void write(bool flag) { m_json.boolean(flag); }
    void write(int number) { m_json.integer(number); }
    void write(qint64 number) { m_json.integer(number); }
    void write(double number) { m_json.real(number); }
    void write(Slot slot) { m_json.integer(slot.value); }

private:
    template <class T>
    void field(QByteArrayView name, const T& value)
    {
        m_json.name(name);
        write(value);
    }
    template <class T>
    void field(QByteArrayView name, const std::optional<T>& value)
    {
        if (value)
            field(name, *value);
    }
    void field(QByteArrayView name, const QByteArray& bytes) { m_json.bytesField(name, bytes); }
    void field(QByteArrayView name, const ClockEntries& clock)
    {
        m_json.objectField(name, [&] {
            for (const auto& [actor, counter] : clock)
                m_json.countField(actor.toLatin1(), counter);
        });
    }
    void field(QByteArrayView name, const QMap<QString, quint64>& clock)
    {
        field(name, ClockEntries(clock.keyValueBegin(), clock.keyValueEnd()));
    }

    JsonWriter& m_json;
    Fields m_fields;
};

// Notes the first invalid field in its JsonReader.
class FieldReader {
public:
    explicit FieldReader(JsonReader& from)
        : m_from(from)
    {}

    template <class T>
    void operator()(QByteArrayView name, T& value, FieldRule rule = {})
    {
        if (rule.isRequired && !std::same_as<T, QByteArray>)
            m_from.require(Name(name));
        read(Name(name), value, rule);
    }
    void object(QByteArrayView name, const auto& list, FieldRule rule = {})
    {
        if (rule.isRequired)
            m_from.require(Name(name));
        JsonReader child(m_from.child(Name(name)), JsonSource::Answer, Name(name));
        FieldReader fields(child);
        list(fields);
        if (const std::optional<QString> problem = child.problem())
            m_from.fail(*problem);
    }
    void onlyWritten(const auto&) {}
    void check(QByteArrayView name, bool isValid)
    {
        if (!isValid)
            m_from.reject(Name(name));
    }
    // For a field that has a form of its own.
    JsonReader& reader() { return m_from; }

private:
    using Name = JsonReader::Name;

    template <class Answer>
    void read(Name name, Answer& answer, FieldRule)
    {
        object(name, [&answer](FieldReader& fields) { Answer::fields(fields, answer); });
    }
    template <class Answer>
    void read(Name name, QList<Answer>& list, FieldRule rule)
    {
        m_from.each(name, rule.mostEntries(), [&list](JsonReader& entry) {
            FieldReader fields(entry);
            Answer::fields(fields, list.emplaceBack());
        });
    }
    template <class T>
    void read(Name name, std::optional<T>& value, FieldRule rule)
    {
        if (m_from.has(name))
            read(name, value.emplace(T{}), rule);
    }
    template <class Enum>
    void read(Name name, ApiWord<Enum>& word, FieldRule rule)
    {
        word = rule.isRequired ? m_from.requiredWord<Enum>(name) : m_from.word(name, word);
    }
    void read(Name name, QString& text, FieldRule rule)
    {
        text = rule.isRequired && !rule.isNullable ? m_from.requiredText(name, rule.mostCharacters())
                                                   : m_from.textOr(name, rule.mostCharacters(), text);
    }
    void read(Name name, QByteArray& bytes, FieldRule rule)
    {
        if (std::optional<QByteArray> given = m_from.bytes(name))
            bytes = std::move(*given);
        else if (rule.isRequired)
            m_from.reject(name);
    }
    void read(Name name, QStringList& texts, FieldRule rule)
    {
        for (const auto& text : m_from.array(name, rule.mostEntries()).value_or(QJsonArray()))
            texts.append(m_from.asText(name, text, maxNameLength).value_or(QString()));
    }
    void read(Name name, QList<Slot>& list, FieldRule)
    {
        for (const auto& slot : m_from.array(name, slotCount).value_or(QJsonArray()))
            list.append(
                Slot{static_cast<quint16>(m_from.asInteger(name, slot, 0, lastSlot.value).value_or(0))});
    }
    void read(Name name, Slot& slot, FieldRule)
    {
        slot.value = static_cast<quint16>(m_from.integer(name, 0, lastSlot.value).value_or(slot.value));
    }
    template <class Tag>
    void read(Name name, StrongId<Tag>& id, FieldRule)
    {
        if (const QString text = m_from.textOr(name, 32, {}); !text.isEmpty())
            id.value = hexNumber(name, text);
    }
    void read(Name name, QList<ActorId>& actors, FieldRule rule)
    {
        for (const auto& actor : m_from.array(name, rule.mostEntries()).value_or(QJsonArray()))
            actors.append(ActorId{hexNumber(name, actor.toString())});
    }
    void read(Name name, ClockEntries& clock, FieldRule)
    {
        const QJsonObject counters = m_from.child(name);
        for (auto entry = counters.begin(); entry != counters.end(); ++entry)
            clock.append({entry.key(), static_cast<quint64>(entry.value().toInteger())});
    }
    void read(Name name, QMap<QString, quint64>& clock, FieldRule rule)
    {
        ClockEntries entries;
        read(name, entries, rule);
        for (const auto& [actor, counter] : std::as_const(entries))
            clock.insert(actor, counter);
    }
    void read(Name name, bool& flag, FieldRule) { flag = m_from.flagOr(name, flag); }
    void read(Name name, int& number, FieldRule) { number = m_from.smallIntegerOr(name, number); }
    void read(Name name, qint64& number, FieldRule) { number = m_from.integerOr(name, number); }
    void read(Name name, double& number, FieldRule) { number = m_from.numberOr(name, number); }

    quint64 hexNumber(Name name, const QString& text)
    {
        bool isValid = false;
        const quint64 number = text.toULongLong(&isValid, 16);
        if (!isValid)
            m_from.reject(name);
        return number;
    }

    JsonReader& m_from;
};

// Returns the value of a field in milliseconds, which has decimals.
inline double fractionalMs(Duration time)
{
    return std::chrono::duration<double, std::milli>(time).count();
}

// Returns the JSON of an answer that was read, for a program that repeats it.
template <class Answer>
QJsonObject answerJson(const Answer& answer)
{
    JsonWriter json;
    FieldWriter(json, FieldWriter::Fields::ThoseRead).write(answer);
    return documentFrom(json.take()).object();
}

// The error says what is wrong with the answer; it includes the problems that `from` has already noted.
template <class Answer>
std::expected<Answer, QString> readAnswer(JsonReader& from)
{
    Answer answer;
    FieldReader fields(from);
    Answer::fields(fields, answer);
    return finished(from, std::move(answer));
}

template <class Answer>
std::expected<Answer, QString> answerFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    return readAnswer<Answer>(from);
}

// Reads an answer of which a client needs one field. most: see FieldRule.
template <class T>
std::expected<T, QString> requiredField(const QJsonObject& object, QByteArrayView name, qsizetype most = 0)
{
    JsonReader from(object, JsonSource::Answer);
    FieldReader fields(from);
    T value{};
    fields(name, value, {.most = most, .isRequired = true});
    return finished(from, std::move(value));
}

} // namespace ringmaster
