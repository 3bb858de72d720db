// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/glob.h"

#include <QByteArray>

#include <algorithm>

namespace ringmaster {

namespace {

// The rest of a pattern after one element, and whether the element matches a byte.
struct Element {
    QByteArrayView rest;
    bool matches = false;
};

unsigned char byteAt(QByteArrayView text, qsizetype at)
{
    return static_cast<unsigned char>(text[at]);
}

// A class that is not closed reaches to the end of the pattern.
Element matchClass(QByteArrayView pattern, char letter)
{
    const auto byte = static_cast<unsigned char>(letter);
    qsizetype at = 1;
    const bool isInverted = pattern.size() > 1 && pattern[1] == '^';
    at += isInverted ? 1 : 0;
    bool isIn = false;
    while (at < pattern.size() && pattern[at] != ']') {
        if (pattern[at] == '\\' && at + 1 < pattern.size())
            ++at;
        const unsigned char first = byteAt(pattern, at);
        unsigned char last = first;
        if (at + 2 < pattern.size() && pattern[at + 1] == '-' && pattern[at + 2] != ']') {
            last = byteAt(pattern, at + 2);
            at += 2;
        }
        isIn = isIn || (std::min(first, last) <= byte && byte <= std::max(first, last));
        ++at;
    }
    return {pattern.sliced(std::min(at + 1, pattern.size())), isIn != isInverted};
}

// REQUIRES: the pattern begins with an element other than *.
Element matchOne(QByteArrayView pattern, char letter)
{
    if (pattern.front() == '?')
        return {pattern.sliced(1), true};
    if (pattern.front() == '[')
        return matchClass(pattern, letter);
    if (pattern.front() == '\\' && pattern.size() > 1)
        pattern = pattern.sliced(1);
    return {pattern.sliced(1), pattern.front() == letter};
}

} // namespace

Glob::Glob(QByteArrayView pattern)
{
    if (pattern.size() > maxBytes)
        return;
    size_t position = 0;
    while (!pattern.isEmpty()) {
        if (pattern.front() == '*') {
            m_stars.set(position);
            pattern = pattern.sliced(1);
            continue;
        }
        Element element;
        for (size_t byte = 0; byte < m_passedBy.size(); ++byte) {
            element = matchOne(pattern, static_cast<char>(byte));
            m_passedBy[byte][position] = element.matches;
        }
        pattern = element.rest;
        ++position;
    }
    m_end.set(position);
}

bool Glob::matches(QByteArrayView text) const
{
    Positions reached = 1;
    for (qsizetype at = 0; at < text.size() && reached.any(); ++at)
        reached = ((reached & m_passedBy[byteAt(text, at)]) << 1) | (reached & m_stars);
    return (reached & m_end).any();
}

QByteArray literalPrefixOf(QByteArrayView pattern)
{
    QByteArray prefix;
    for (qsizetype at = 0; at < pattern.size(); ++at) {
        const char letter = pattern[at];
        if (letter == '*' || letter == '?' || letter == '[')
            break;
        if (letter == '\\' && at + 1 < pattern.size())
            ++at;
        prefix += pattern[at];
    }
    return prefix;
}

} // namespace ringmaster
