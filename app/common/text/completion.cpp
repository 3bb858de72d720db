// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/text/completion.h"

#include "app/common/text/shell_words.h"

namespace ringmaster::cli {

using namespace Qt::StringLiterals;

namespace {

// The state after the words before the incomplete one.
struct Before {
    const CommandText* command = nullptr;
    QStringList arguments;            // of the command; until the command is known, the words of its name
    const OptionText* open = nullptr; // the next word is its value
    bool onlyArguments = false;       // after "--"
};

const OptionText* optionNamed(const QString& typed, const QList<OptionText>& options)
{
    for (const OptionText& option : options) {
        for (const QString& name : option.names) {
            if (withDashes(name) == typed)
                return &option;
        }
    }
    return nullptr;
}

const OptionText* optionNamed(const QString& typed, const ProgramText& program, const CommandText* command)
{
    const OptionText* own = command ? optionNamed(typed, command->options) : nullptr;
    return own ? own : optionNamed(typed, program.options);
}

Before read(const ProgramText& program, const QStringList& words)
{
    Before before;
    for (const QString& word : words) {
        if (before.open) {
            before.open = nullptr;
        } else if (before.onlyArguments || !word.startsWith(u'-') || word == "-"_L1) {
            before.arguments.append(word);
            // The name of a command may begin with that of another one: "backup", "backup verify".
            const QStringList name = before.command ? before.command->name.split(u' ') : QStringList();
            if (const CommandText* found = program.find(name + before.arguments); found != before.command) {
                before.command = found;
                before.arguments.clear();
            }
        } else if (word == "--"_L1) {
            before.onlyArguments = true;
        } else if (const OptionText* option = optionNamed(word, program, before.command);
                   option && !option->argument.isEmpty()) {
            before.open = option;
        }
    }
    return before;
}

void addWord(Completion& completion, const QString& word, const QString& help)
{
    if (word.startsWith(completion.typed) &&
        (completion.words.isEmpty() || completion.words.last().word != word))
        completion.words.append({word, help.section(u'\n', 0, 0)});
}

// "text|json" are words; FILE is not.
void addValues(Completion& completion, const QString& argument)
{
    if (!argument.contains(u'|')) {
        completion.placeholder = argument;
        return;
    }
    for (const QString& value : argument.split(u'|'))
        addWord(completion, value, {});
}

void addOptions(Completion& completion, const QList<OptionText>& options)
{
    for (const OptionText& option : options) {
        for (const QString& name : option.names) {
            if (name.size() > 1)
                addWord(completion, withDashes(name), option.help);
        }
    }
}

// Adds the next word of each command whose name begins with `begun`.
void addCommands(Completion& completion, const ProgramText& program, const QStringList& begun)
{
    for (const CommandText& command : program.commands()) {
        const QStringList name = command.name.split(u' ');
        if (name.size() > begun.size() && name.mid(0, begun.size()) == begun)
            addWord(completion, name.at(begun.size()),
                    name.size() > begun.size() + 1 ? QString() : command.summary);
    }
}

} // namespace

Completion completionOf(const ProgramText& program, const QString& line)
{
    QStringList words = shellWords(line);
    Completion completion;
    completion.typed = words.takeLast();
    const Before before = read(program, words.mid(1));
    const QString option = completion.typed.section(u'=', 0, 0);
    if (before.open) {
        addValues(completion, before.open->argument);
    } else if (!before.onlyArguments && completion.typed.startsWith(u'-')) {
        const OptionText* known = optionNamed(option, program, before.command);
        if (known && completion.typed.contains(u'=')) {
            completion.prefix = option + u'=';
            completion.typed.remove(0, completion.prefix.size());
            addValues(completion, known->argument);
        } else {
            addOptions(completion,
                       (before.command ? before.command->options : QList<OptionText>()) + program.options);
        }
    } else if (before.command) {
        const QString argument = before.command->arguments.split(u' ').value(before.arguments.size());
        if (before.arguments.isEmpty() && !completion.typed.isEmpty())
            addCommands(completion, program, before.command->name.split(u' '));
        if (completion.words.isEmpty())
            addValues(completion, QString(argument).remove(u'[').remove(u']'));
    } else {
        addCommands(completion, program, before.arguments);
    }
    return completion;
}

} // namespace ringmaster::cli
