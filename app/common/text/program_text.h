// SPDX-License-Identifier: GPL-3.0-or-later
// The description of a program's commands and options. Its help (help_text.h), manual page (manual_page.h)
// and shell completion (completion.h) are generated from it.
#pragma once

#include <QList>
#include <QString>
#include <QStringList>

namespace ringmaster::cli {

// '\n' separates paragraphs; the renderers break lines.

struct OptionText {
    QStringList names; // "yes", "y"; without dashes
    // The placeholder of the value: "FILE", or the allowed words: "text|json". Empty if the option takes no
    // value.
    QString argument;
    QString help;
    QString group = {}; // the title under which the help lists it; empty: "Options"
};

struct CommandText {
    QString name;      // "get", "cluster start"
    QString arguments; // "KEY VALUE"; optional ones in brackets
    QString summary;   // one line
    QString help;      // may be empty
    QList<OptionText> options;
    QStringList examples = {}; // lines for a shell, which are never wrapped
};

struct CommandGroup {
    QString topic; // the word after "help"
    QString title;
    QString help; // may be empty
    QList<CommandText> commands;
};

struct ExitCodeText {
    int code = 0;
    QString meaning;
};

struct ProgramText {
    QString name;
    QString version;
    QString summary;
    QString usage; // after the program's name: "COMMAND [options]"
    QString help;
    QList<CommandGroup> groups; // empty if the program has no commands
    QList<OptionText> options;  // of the program and all its commands
    QList<ExitCodeText> exitCodes;
    QStringList examples = {};

    QList<CommandText> commands() const;
    // The options of all commands, except those whose name has another meaning in this command.
    QList<OptionText> commonOptionsOf(const CommandText& command) const;
    // Returns the command with the longest name that `words` begin with, or null.
    const CommandText* find(const QStringList& words) const;
};

// "--yes", "-y".
QString withDashes(const QString& optionName);

} // namespace ringmaster::cli
