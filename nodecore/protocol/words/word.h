// SPDX-License-Identifier: GPL-3.0-or-later
// Enums and their words in the API. Each enum has one table of pairs, which is used in both directions.
// Programs compare the enum, never the text.
#pragma once

#include <QLatin1StringView>
#include <QString>

#include <array>
#include <optional>

namespace ringmaster {

template <class Enum>
struct Word {
    Enum value;
    QLatin1StringView word;
};

// Specialised next to each enum: an array of Word, or of another struct with `value` and `word`.
template <class Enum>
inline constexpr std::array<Word<Enum>, 0> wordsOf{};

template <class Enum>
constexpr QLatin1StringView wordOf(Enum value)
{
    static_assert(!wordsOf<Enum>.empty(), "this enum has no table of words");
    for (const auto& each : wordsOf<Enum>) {
        if (each.value == value)
            return each.word;
    }
    return {};
}

// Returns the word as a QString.
template <class Enum>
QString textOf(Enum value)
{
    return wordOf(value);
}

// Returns nothing if no value has this word.
template <class Enum>
std::optional<Enum> valueOf(QStringView word)
{
    static_assert(!wordsOf<Enum>.empty(), "this enum has no table of words");
    for (const auto& each : wordsOf<Enum>) {
        if (word == each.word)
            return each.value;
    }
    return std::nullopt;
}

} // namespace ringmaster
