// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/command_reader.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <numeric>

namespace ringmaster {

qsizetype RespCommand::bytes() const
{
    return std::accumulate(words.begin(), words.end(), qsizetype{0},
                           [](qsizetype sum, const QByteArray& word) { return sum + word.size(); });
}

std::optional<RespCommand> RespCommandReader::next(QByteArrayView& bytes)
{
    while (m_problem.isEmpty() && !bytes.isEmpty()) {
        if (m_wordsLeft == 0 && bytes.front() != '*') {
            const std::optional<QByteArrayView> line = takeLine(bytes);
            if (!line)
                return std::nullopt;
            if (std::optional<RespCommand> typed = typedCommand(*line))
                return typed;
            continue;
        }
        if (m_wordsLeft == 0) {
            const std::optional<qsizetype> words = takeLength(bytes, '*');
            if (!words)
                return std::nullopt;
            if (*words > maxWords)
                fail(QStringLiteral("Protocol error: invalid multibulk length"));
            else
                m_wordsLeft = std::max<qsizetype>(*words, 0);
            continue;
        }
        if (!takeWord(bytes))
            return std::nullopt;
        if (m_wordsLeft == 0) {
            m_held = 0;
            return std::exchange(m_command, {});
        }
    }
    return std::nullopt;
}

std::optional<RespCommand> RespCommandReader::typedCommand(QByteArrayView line)
{
    std::optional<std::vector<QByteArray>> words = typedWords(line);
    if (!words)
        fail(QStringLiteral("Protocol error: unbalanced quotes in request"));
    if (!words || words->empty())
        return std::nullopt;
    return RespCommand{std::move(*words), true};
}

// Takes the word that has begun, or begins the next one. Returns true if a word is complete.
bool RespCommandReader::takeWord(QByteArrayView& bytes)
{
    if (!m_wordLeft) {
        m_wordLeft = takeLength(bytes, '$');
        if (!m_wordLeft)
            return false;
        if (*m_wordLeft < 0 || *m_wordLeft > maxWordBytes) {
            fail(QStringLiteral("Protocol error: invalid bulk length"));
            return false;
        }
        m_command.words.reserve(3); // SET key value
        m_command.words.emplace_back();
    }
    const qsizetype here = std::min(bytes.size(), *m_wordLeft);
    const qsizetype kept = std::clamp<qsizetype>(m_maxBytes - m_held, 0, here);
    m_command.isWhole = m_command.isWhole && kept == here;
    if (QByteArray& word = m_command.words.back(); word.isEmpty() && kept > 0)
        word = bytes.first(kept).toByteArray();
    else
        word += bytes.first(kept);
    m_held += kept;
    bytes = bytes.sliced(here);
    *m_wordLeft -= here;
    if (*m_wordLeft > 0 || bytes.size() < 2)
        return false;
    if (!bytes.startsWith("\r\n")) {
        fail(QStringLiteral("Protocol error: a bulk string does not end where its length says"));
        return false;
    }
    bytes = bytes.sliced(2);
    m_wordLeft.reset();
    --m_wordsLeft;
    return true;
}

// Returns the line without its end. Nothing if the line is not complete, or too long.
std::optional<QByteArrayView> RespCommandReader::takeLine(QByteArrayView& bytes)
{
    const qsizetype end = bytes.first(std::min(bytes.size(), maxLineBytes)).indexOf('\n');
    if (end < 0) {
        if (bytes.size() >= maxLineBytes)
            fail(QStringLiteral("Protocol error: too big inline request"));
        return std::nullopt;
    }
    QByteArrayView line = bytes.first(end);
    bytes = bytes.sliced(end + 1);
    if (line.endsWith('\r'))
        line.chop(1);
    return line;
}

std::optional<qsizetype> RespCommandReader::takeLength(QByteArrayView& bytes, char sign)
{
    constexpr qsizetype maxDigits = 20;
    if (bytes.isEmpty())
        return std::nullopt;
    if (bytes.front() != sign) {
        fail(QStringLiteral("Protocol error: expected '%1', got '%2'")
                 .arg(QLatin1Char(sign))
                 .arg(QLatin1Char(bytes.front())));
        return std::nullopt;
    }
    const qsizetype end = bytes.first(std::min(bytes.size(), maxDigits + 3)).indexOf('\n');
    if (end < 0 && bytes.size() <= maxDigits + 2)
        return std::nullopt;
    const QByteArrayView digits =
        end < 3 || bytes[end - 1] != '\r' ? QByteArrayView() : bytes.sliced(1, end - 2);
    qsizetype length = 0;
    bool isNumber =
        std::from_chars(digits.begin(), digits.end(), length) == std::from_chars_result{digits.end(), {}};
    if (!isNumber) // Qt is much slower, but also takes spaces and a plus
        length = digits.toLongLong(&isNumber);
    if (!isNumber) {
        fail(sign == '*' ? QStringLiteral("Protocol error: invalid multibulk length")
                         : QStringLiteral("Protocol error: invalid bulk length"));
        return std::nullopt;
    }
    bytes = bytes.sliced(end + 1);
    return length;
}

namespace {

char unescaped(char letter)
{
    switch (letter) {
    case 'n':
        return '\n';
    case 'r':
        return '\r';
    case 't':
        return '\t';
    case 'b':
        return '\b';
    case 'a':
        return '\a';
    default:
        return letter;
    }
}

bool isHexDigit(char letter)
{
    return std::isxdigit(static_cast<unsigned char>(letter)) != 0;
}

// Removes the bytes before the first one that `ends` them, and returns them.
QByteArrayView takeUntil(QByteArrayView& text, std::predicate<char> auto ends)
{
    const QByteArrayView taken(text.begin(), std::ranges::find_if(text, ends));
    text = text.sliced(taken.size());
    return taken;
}

// Takes a word in quotes; `text` begins after the opening one. Returns nothing if it is not closed.
std::optional<QByteArray> quotedWord(QByteArrayView& text, char quote)
{
    QByteArray word;
    while (true) {
        word += takeUntil(text, [quote](char letter) { return letter == quote || letter == '\\'; });
        if (text.isEmpty())
            return std::nullopt;
        const char letter = text.front();
        text = text.sliced(1);
        if (letter == quote)
            return word;
        if (text.isEmpty() || (quote == '\'' && text.front() != '\'')) {
            word += letter;
            continue;
        }
        const bool isHex =
            text.size() >= 3 && text.front() == 'x' && isHexDigit(text[1]) && isHexDigit(text[2]);
        word += isHex ? static_cast<char>(text.sliced(1, 2).toByteArray().toInt(nullptr, 16))
                      : unescaped(text.front());
        text = text.sliced(isHex ? 3 : 1);
    }
}

bool isSpace(char letter)
{
    return letter == ' ' || letter == '\t' || letter == '\r' || letter == '\n' || letter == '\v' ||
           letter == '\f' || letter == '\0';
}

} // namespace

std::optional<std::vector<QByteArray>> typedWords(QByteArrayView line)
{
    const auto endsPlainText = [](char letter) { return isSpace(letter) || letter == '"' || letter == '\''; };
    std::vector<QByteArray> words;
    words.reserve(3); // SET key value
    while (true) {
        takeUntil(line, [](char letter) { return !isSpace(letter); });
        if (line.isEmpty())
            return words;
        QByteArray word = takeUntil(line, endsPlainText).toByteArray();
        if (!line.isEmpty() && !isSpace(line.front())) {
            const char quote = line.front();
            line = line.sliced(1);
            const std::optional<QByteArray> quoted = quotedWord(line, quote);
            if (!quoted || (!line.isEmpty() && !isSpace(line.front())))
                return std::nullopt;
            word += *quoted;
        }
        words.push_back(std::move(word));
    }
}

} // namespace ringmaster
