// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/text/help_text.h"

#include <algorithm>

namespace ringmaster::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype widestLeft = 28; // a longer entry gets a line of its own

struct Entry {
    QString left;
    QString right;
};

QString columnsText(const QList<Entry>& entries, qsizetype columns)
{
    qsizetype width = 0;
    for (const Entry& entry : entries) {
        if (entry.left.size() <= widestLeft)
            width = std::max(width, entry.left.size());
    }
    const qsizetype indent = width + 4;
    QStringList lines;
    for (const auto& [left, right] : entries) {
        const QString text = wrapped(right, columns, indent);
        if (left.size() <= width)
            lines.append(u"  "_s + left.leftJustified(width + 2) + text.mid(indent));
        else
            lines.append(u"  "_s + left + u'\n' + text);
    }
    return lines.join(u'\n');
}

QString optionsText(const QList<OptionText>& options, qsizetype columns)
{
    QList<Entry> entries;
    for (const OptionText& option : options) {
        QStringList names;
        for (const QString& name : option.names)
            names.append(withDashes(name));
        entries.append({(names.join(u", "_s) + u' ' + option.argument).trimmed(), option.help});
    }
    return columnsText(entries, columns);
}

QString commandsText(const QList<CommandText>& commands, qsizetype columns)
{
    QList<Entry> entries;
    for (const CommandText& command : commands)
        entries.append({(command.name + u' ' + command.arguments).trimmed(), command.summary});
    return columnsText(entries, columns);
}

QString exitCodesText(const QList<ExitCodeText>& codes, qsizetype columns)
{
    QList<Entry> entries;
    for (const ExitCodeText& code : codes)
        entries.append({QString::number(code.code), code.meaning});
    return u"Exit codes:\n"_s + columnsText(entries, columns);
}

} // namespace

QString wrapped(const QString& text, qsizetype columns, qsizetype indent)
{
    const QString margin(indent, u' ');
    QStringList lines;
    for (const QString& paragraph : text.split(u'\n')) {
        QString line;
        for (const QString& word : paragraph.split(u' ', Qt::SkipEmptyParts)) {
            if (!line.isEmpty() && indent + line.size() + 1 + word.size() > columns) {
                lines.append(margin + line);
                line.clear();
            }
            line += (line.isEmpty() ? QString() : u" "_s) + word;
        }
        lines.append(margin + line);
    }
    return lines.join(u'\n');
}

QString helpOf(const ProgramText& program, qsizetype columns)
{
    QStringList parts{u"%1: %2"_s.arg(program.name, program.summary),
                      u"Usage: %1 %2"_s.arg(program.name, program.usage)};
    for (const CommandGroup& group : program.groups)
        parts.append(group.title + u":\n"_s + commandsText(group.commands, columns));
    const bool hasCommands = !program.groups.isEmpty();
    parts.append((hasCommands ? u"Options of every command:\n"_s : u"Options:\n"_s) +
                 optionsText(program.options, columns));
    if (!program.help.isEmpty())
        parts.append(wrapped(program.help, columns));
    parts.append(exitCodesText(program.exitCodes, columns));
    if (hasCommands)
        parts.append(u"\"%1 COMMAND --help\" describes a command."_s.arg(program.name));
    return parts.join(u"\n\n"_s);
}

QString helpOf(const ProgramText& program, const CommandText& command, qsizetype columns)
{
    QStringList parts{
        command.summary,
        wrapped(u"Usage: %1 %2 [options] %3"_s.arg(program.name, command.name, command.arguments), columns)};
    if (!command.help.isEmpty())
        parts.append(wrapped(command.help, columns));
    if (!command.options.isEmpty())
        parts.append(u"Options:\n"_s + optionsText(command.options, columns));
    parts.append(u"Options of every command:\n"_s + optionsText(program.commonOptionsOf(command), columns));
    return parts.join(u"\n\n"_s);
}

QString helpOfGroup(const ProgramText& program, const QString& word, qsizetype columns)
{
    QList<CommandText> commands = program.commands();
    commands.removeIf([&](const CommandText& command) { return !command.name.startsWith(word + u' '); });
    return QStringList{u"Usage: %1 %2 COMMAND [options]"_s.arg(program.name, word),
                       u"Commands:\n"_s + commandsText(commands, columns),
                       u"\"%1 %2 COMMAND --help\" describes a command."_s.arg(program.name, word)}
        .join(u"\n\n"_s);
}

} // namespace ringmaster::cli
