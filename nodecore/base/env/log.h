// SPDX-License-Identifier: GPL-3.0-or-later
// The port to the log. A log entry is a value: programs read its fields, people read the sentence that
// lineOf() makes of them.
#pragma once

#include <QString>

#include <concepts>
#include <variant>
#include <vector>

namespace ringmaster {

enum class Severity : quint8 { Debug, Info, Warning, Error };
const char* nameOf(Severity severity); // for example "warning"

struct LogField {
    LogField(const char* fieldName, QString text)
        : name(fieldName)
        , value(std::move(text))
    {}
    LogField(const char* fieldName, std::integral auto number)
        : name(fieldName)
        , value(static_cast<qint64>(number))
    {}

    const char* name; // a string literal
    std::variant<QString, qint64> value;
};

struct LogEntry {
    Severity severity = Severity::Info;
    // Names the kind of event for programs, for example "link-up". A string literal that does not change when
    // the text is reworded.
    const char* event = "";
    // Text for people; "{peer}" is replaced by the field "peer". If it is empty, the event's name is shown.
    QString text = {};
    std::vector<LogField> fields = {};
    // Names the state that the entry reports, for example "the link with n2". The last entry with the same
    // subject is the valid one, so a log that combines repeated entries must not combine these. Empty: the
    // entry reports no state.
    QString subject = {};
};

// Returns the text with its placeholders replaced.
QString sentenceOf(const LogEntry& entry);
// Returns one line without a line end: the sentence, then the remaining fields as name=value. Control
// characters are escaped, so that a value from outside cannot start a new line.
QString lineOf(const LogEntry& entry);
QString textOf(const LogField& field);

// Called on the thread that owns the node.
class Log {
public:
    virtual ~Log() = default;
    virtual void write(const LogEntry& entry) = 0;
    // False if entries of Severity::Debug are discarded, so that frequent ones need not be built.
    virtual bool takesDebug() const { return false; }
};

} // namespace ringmaster
