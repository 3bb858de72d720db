// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the fields of an untrusted JSON object. Read all fields first, then ask for problem() once. The
// reader remembers the first field of a wrong type or size, and treats such fields as missing.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/protocol/words/api_word.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QVarLengthArray>

#include <chrono>
#include <limits>
#include <optional>
#include <span>

namespace ringmaster {

inline constexpr qsizetype maxNameLength = 256; // of the names of nodes, zones and clusters
inline constexpr qsizetype maxWordLength = 64;

// Returns the body of a request as a JSON object, or an error as part of a sentence.
std::expected<QJsonObject, QString> bodyObject(const QByteArray& json);

// Decides how problems are worded, and whether a field that nobody reads is a problem.
enum class JsonSource {
    Request, // unknown fields are refused
    File,    // unknown fields are refused
    Answer,  // unknown fields are ignored, because a later version of the node may have added them
};

class JsonReader {
public:
    using Name = QLatin1StringView;
    static constexpr qsizetype unlimited = std::numeric_limits<qsizetype>::max();

    // where: names a nested object in problems. For a request: "in \"disk\""; for an answer: "disk".
    JsonReader(QJsonObject object, JsonSource source, QString where = {});

    const QJsonObject& object() const { return m_object; }
    bool has(Name name) const { return m_object.contains(name); }

    // These return nothing if the field is missing or invalid. Null is invalid.
    std::optional<bool> flag(Name name);
    std::optional<double> number(Name name, double least, double most);
    std::optional<qint64> integer(Name name, qint64 least, qint64 most);
    std::optional<std::chrono::milliseconds> time(Name name, std::chrono::milliseconds least,
                                                  std::chrono::milliseconds most);
    std::optional<QString> text(Name name, qsizetype maxLength = unlimited);
    std::optional<QString> oneOf(Name name, const QStringList& words);
    std::optional<QJsonObject> object(Name name);
    std::optional<QJsonArray> array(Name name, qsizetype most = unlimited);
    // Reads NAME or NAME_base64, as bytesField() does. The caller decides whether nothing is a problem.
    std::optional<QByteArray> bytes(Name name);

    // These return a default instead. For a text, a number and a child, null counts as missing.
    bool flagOr(Name name, bool otherwise) { return flag(name).value_or(otherwise); }
    double numberOr(Name name, double otherwise);
    qint64 integerOr(Name name, qint64 otherwise);
    int smallIntegerOr(Name name, int otherwise); // from -1 to 10^9
    QString textOr(Name name, qsizetype maxLength, const QString& otherwise);
    QJsonObject child(Name name);
    // Reads the word of an enum. Words that only later versions know are kept as text.
    template <class Enum>
    ApiWord<Enum> word(Name name, ApiWord<Enum> otherwise = {})
    {
        const QString read = textOr(name, maxWordLength, {});
        return read.isEmpty() ? otherwise : ApiWord<Enum>(read);
    }

    void require(Name name);                              // the field may be null or empty
    QString requiredText(Name name, qsizetype maxLength); // the text must not be empty
    // Returns the index of the field's text in `words`; 0 if the field is missing or invalid.
    size_t requiredChoice(Name name, std::span<const char* const> words);
    template <class Enum>
    ApiWord<Enum> requiredWord(Name name)
    {
        return ApiWord<Enum>(requiredText(name, maxWordLength));
    }

    // Calls visit with a reader for each object of the array, until one of them has a problem.
    template <class Visit>
    void each(Name name, qsizetype most, Visit visit)
    {
        const QJsonArray objects = array(name, most).value_or(QJsonArray());
        for (qsizetype i = 0; i < objects.size() && !failed(); ++i) {
            JsonReader one(objects.at(i).toObject(), m_source, QStringLiteral("%1[%2]").arg(name).arg(i));
            if (objects.at(i).isObject())
                visit(one);
            else
                reject(name, QStringLiteral("a list of objects"));
            if (!failed())
                m_problem = one.problem();
        }
    }

    // These check one value of a field, such as an element of its array. A missing value is invalid.
    std::optional<qint64> asInteger(Name name, const QJsonValue& value, qint64 least, qint64 most);
    std::optional<QString> asText(Name name, const QJsonValue& value, qsizetype maxLength);
    // Returns the field's value unchecked, and notes that the field is known.
    QJsonValue take(Name name);

    // Notes that a field is invalid. expected: "a text"; the problems of an answer do not use it.
    std::nullopt_t reject(const QString& name, const QString& expected = {});
    // Notes a problem in the caller's own words.
    void fail(const QString& problem);
    // Unlike problem(), this does not look for unknown fields.
    bool failed() const { return m_problem.has_value(); }
    // Returns the first problem as part of a sentence; nothing if the object is valid.
    std::optional<QString> problem() const;

private:
    QString placeText() const;

    QJsonObject m_object;
    JsonSource m_source;
    QString m_where;
    QVarLengthArray<qsizetype, 16> m_taken; // positions in m_object
    std::optional<QString> m_problem;
};

// Returns the value that was read, or the reader's problem.
template <class T>
std::expected<T, QString> finished(const JsonReader& reader, T value)
{
    if (const std::optional<QString> problem = reader.problem())
        return std::unexpected(*problem);
    return value;
}

} // namespace ringmaster
