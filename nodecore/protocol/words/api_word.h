// SPDX-License-Identifier: GPL-3.0-or-later
// A word from an answer, converted to an enum. Compare it with the enum. The text is only for display; it
// also keeps words of later API versions that this program does not know.
#pragma once

#include "nodecore/protocol/words/word.h"

#include <QString>

namespace ringmaster {

template <class Enum>
class ApiWord {
public:
    ApiWord() = default; // no word; not equal to any value
    // NOLINTNEXTLINE(google-explicit-constructor): every value has a word
    ApiWord(Enum value)
        : m_value(value)
        , m_text(textOf(value))
    {}
    explicit ApiWord(QString text)
        : m_value(valueOf<Enum>(text))
        , m_text(std::move(text))
    {}

    std::optional<Enum> value() const { return m_value; } // nothing: no word, or an unknown one
    const QString& text() const { return m_text; }
    bool isEmpty() const { return m_text.isEmpty(); }

    friend bool operator==(const ApiWord& word, Enum value) { return word.m_value == value; }
    friend bool operator==(const ApiWord& a, const ApiWord& b) { return a.m_text == b.m_text; }

private:
    std::optional<Enum> m_value;
    QString m_text;
};

} // namespace ringmaster
