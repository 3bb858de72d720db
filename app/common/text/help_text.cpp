// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/text/help_text.h"

#include <QHash>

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

// One table for each group of options. title: for the options without a group.
QString optionsText(const QString& title, const QList<OptionText>& options, qsizetype columns)
{
    QStringList groups;
    QHash<QString, QList<Entry>> entries;
    for (const OptionText& option : options) {
        QStringList names;
        for (const QString& name : option.names)
            names.append(withDashes(name));
        groups.append(option.group.isEmpty() ? title : option.group);
        entries[groups.last()].append(
            {(names.join(u", "_s) + u' ' + option.argument).trimmed(), option.help});
    }
    groups.removeDuplicates();
    QStringList tables;
    for (const QString& group : groups)
        tables.append(group + u":\n"_s + columnsText(entries.value(group), columns));
    return tables.join(u"\n\n"_s);
}

QString programOptionsText(const ProgramText& program, qsizetype columns)
{
    return optionsText(program.groups.isEmpty() ? u"Options"_s : u"Options of every command"_s,
                       program.options, columns);
}

QString examplesText(const QStringList& examples)
{
    return examples.isEmpty() ? QString() : u"Examples:\n  "_s + examples.join(u"\n  "_s);
}

QString joinedParts(QStringList parts)
{
    parts.removeAll(QString());
    return parts.join(u"\n\n"_s);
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

QString overviewOf(const ProgramText& program, qsizetype columns)
{
    QList<Entry> topics;
    for (const CommandGroup& group : program.groups)
        topics.append({group.topic, group.title});
    topics.append({u"options"_s, u"Options of every command, and exit codes"_s});
    topics.append({u"all"_s, u"All commands in one list"_s});
    return joinedParts(
        {examplesText(program.examples), u"Usage: %1 %2"_s.arg(program.name, program.usage),
         wrapped(program.help, columns), u"Topics:\n"_s + columnsText(topics, columns),
         wrapped(
             u"\"%1 help TOPIC\" lists commands, and \"%1 help COMMAND\" describes one."_s.arg(program.name),
             columns)});
}

QString helpOf(const ProgramText& program, qsizetype columns)
{
    QStringList parts{u"%1: %2"_s.arg(program.name, program.summary),
                      u"Usage: %1 %2"_s.arg(program.name, program.usage)};
    for (const CommandGroup& group : program.groups)
        parts.append(group.title + u":\n"_s + commandsText(group.commands, columns));
    return joinedParts(parts << programOptionsText(program, columns) << wrapped(program.help, columns)
                             << exitCodesText(program.exitCodes, columns));
}

QString helpOf(const ProgramText& program, const CommandText& command, qsizetype columns)
{
    QStringList common;
    for (const OptionText& option : program.commonOptionsOf(command))
        common.append(withDashes(option.names.last()));
    return joinedParts(
        {wrapped(command.summary, columns),
         wrapped(u"Usage: %1 %2 [options] %3"_s.arg(program.name, command.name, command.arguments), columns),
         examplesText(command.examples), wrapped(command.help, columns),
         optionsText(u"Options"_s, command.options, columns),
         wrapped(u"\"%1 help options\" describes %2."_s.arg(program.name, common.join(u", "_s)), columns)});
}

std::optional<QString> helpOfTopic(const ProgramText& program, const QString& topic, qsizetype columns)
{
    if (topic == u"all")
        return helpOf(program, columns);
    if (topic == u"options")
        return joinedParts({programOptionsText(program, columns), exitCodesText(program.exitCodes, columns)});
    const auto group = std::ranges::find(program.groups, topic, &CommandGroup::topic);
    if (group == program.groups.end())
        return std::nullopt;
    return joinedParts({wrapped(group->help, columns),
                        group->title + u":\n"_s + commandsText(group->commands, columns),
                        u"\"%1 help COMMAND\" describes a command, with examples."_s.arg(program.name)});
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
