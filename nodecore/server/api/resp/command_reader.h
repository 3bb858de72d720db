// SPDX-License-Identifier: GPL-3.0-or-later
// Reads commands of the Redis protocol (RESP), https://redis.io/docs/reference/protocol-spec/: arrays of bulk
// strings, and lines of words as a person types them.
//
// Memory grows as bytes arrive, never because a length announces them.
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <optional>
#include <vector>

namespace ringmaster {

struct RespCommand {
    std::vector<QByteArray> words; // the command's name and its arguments; never empty
    // False: the words were longer than the reader keeps. They are cut, so only an error can be the answer.
    bool isWhole = true;

    qsizetype bytes() const;
};

class RespCommandReader {
public:
    static constexpr qsizetype maxWords = 1024 * 1024;
    static constexpr qsizetype maxLineBytes = 64 * 1024;
    static constexpr qsizetype maxWordBytes = 512 * 1024 * 1024; // longer ones are no commands

    // maxBytes: of all words of a command together. Further bytes are skipped.
    explicit RespCommandReader(qsizetype maxBytes)
        : m_maxBytes(maxBytes)
    {}

    // Removes what it uses from the front of `bytes`: one command, or a part of one. Pass the rest again
    // together with the bytes that follow it. Empty commands are skipped.
    std::optional<RespCommand> next(QByteArrayView& bytes);

    // The protocol error, in the words of Redis; empty if there is none. After an error, next() returns
    // nothing.
    const QString& problem() const { return m_problem; }
    bool isInCommand() const { return m_wordsLeft > 0; }
    // Returns the memory that the incomplete command needs.
    qsizetype heldBytes() const
    {
        return m_held + static_cast<qsizetype>(m_command.words.size() * sizeof(QByteArray));
    }

private:
    std::optional<RespCommand> typedCommand(QByteArrayView line);
    bool takeWord(QByteArrayView& bytes);
    std::optional<QByteArrayView> takeLine(QByteArrayView& bytes);
    std::optional<qsizetype> takeLength(QByteArrayView& bytes, char sign);
    void fail(const QString& problem) { m_problem = problem; }

    qsizetype m_maxBytes;
    RespCommand m_command;
    qsizetype m_wordsLeft = 0;                // of the command that has begun
    std::optional<qsizetype> m_wordLeft = {}; // bytes of the word that has begun, without its line end
    qsizetype m_held = 0;                     // bytes of the words that have been read
    QString m_problem;
};

// Splits a typed line into words, which may be in double quotes (with \n, \r, \t, \b, \a, \xHH and escaped
// characters) or in single quotes (with \'). Returns nothing if a quote is not closed, or is followed by more
// than a space.
std::optional<std::vector<QByteArray>> typedWords(QByteArrayView line);

} // namespace ringmaster
