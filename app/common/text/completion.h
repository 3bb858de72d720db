// SPDX-License-Identifier: GPL-3.0-or-later
// Shell completion. The scripts for bash, zsh and fish only call the program; the candidates are computed
// here.
#pragma once

#include "app/common/text/program_text.h"

#include <optional>

namespace ringmaster::cli {

struct Completion {
    struct Word {
        QString word;
        QString help; // one line; may be empty
        friend bool operator==(const Word&, const Word&) = default;
    };
    QList<Word> words; // candidates that begin with `typed`
    // The placeholder of a value that the caller completes: "KEY", "NODE", "FILE". Empty if there is none.
    QString placeholder;
    QString typed;  // the incomplete word, without quotes
    QString prefix; // the part of the word before `typed`: "--url=" if `typed` is the value of an option
};

// line: the command line up to the cursor, with the program's name.
Completion completionOf(const ProgramText& program, const QString& line);

// Returns the script for bash, zsh or fish, or nothing for another shell. The script calls "ringctl
// __complete LINE", which prints one candidate per line, followed by a tab and its help, or one of the two
// words below.
std::optional<QString> completionScript(const QString& shell);
inline constexpr auto completeFiles = ":files";
inline constexpr auto completeFolders = ":folders";

} // namespace ringmaster::cli
