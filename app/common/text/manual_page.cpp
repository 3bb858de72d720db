// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/text/manual_page.h"

namespace ringmaster::cli {

using namespace Qt::StringLiterals;

namespace {

// Escapes what troff interprets: backslashes, a leading dot or quote, and '-', which troff would print as a
// typographic hyphen.
QString troffOf(const QString& text)
{
    QString safe = text;
    safe.replace(u'\\', u"\\e"_s).replace(u'-', u"\\-"_s);
    return safe.startsWith(u'.') || safe.startsWith(u'\'') ? u"\\&"_s + safe : safe;
}

QString paragraphs(const QString& text)
{
    QStringList lines;
    for (const QString& paragraph : text.split(u'\n', Qt::SkipEmptyParts))
        lines.append(troffOf(paragraph));
    return lines.join(u"\n.PP\n"_s);
}

QString title(const QString& name, const QString& version)
{
    return u".TH \"%1\" 1 \"\" \"Ringmaster %2\" \"Ringmaster\"\n"_s.arg(troffOf(name.toUpper()), version);
}

QString section(const QString& name, const QString& content)
{
    return content.isEmpty() ? QString() : u".SH %1\n%2\n"_s.arg(name, content);
}

QString optionParagraphs(const QList<OptionText>& options)
{
    QStringList lines;
    for (const OptionText& option : options) {
        QStringList names;
        for (const QString& name : option.names)
            names.append(u"\\fB%1\\fR"_s.arg(troffOf(withDashes(name))));
        QString head = names.join(u", "_s);
        if (!option.argument.isEmpty())
            head += u" \\fI%1\\fR"_s.arg(troffOf(option.argument));
        lines.append(u".TP\n"_s + head + u'\n' + troffOf(QString(option.help).replace(u'\n', u' ')));
    }
    return lines.join(u'\n');
}

QString exampleLines(const QStringList& examples)
{
    QStringList lines;
    for (const QString& example : examples)
        lines.append(troffOf(example));
    return lines.isEmpty() ? QString() : u".nf\n%1\n.fi"_s.arg(lines.join(u'\n'));
}

QString usageOf(const ProgramText& program, const CommandText& command)
{
    return u"\\fB%1 %2\\fR [options] %3"_s
        .arg(program.name, troffOf(command.name), troffOf(command.arguments))
        .trimmed();
}

QString exitCodeParagraphs(const ProgramText& program)
{
    QStringList lines;
    for (const ExitCodeText& code : program.exitCodes)
        lines.append(u".TP\n%1\n%2"_s.arg(code.code).arg(troffOf(code.meaning)));
    return lines.join(u'\n');
}

QString commandSections(const ProgramText& program)
{
    QStringList lines;
    for (const CommandText& command : program.commands()) {
        lines.append(u".SS %1\n%2\n.PP\n%3"_s.arg(troffOf(command.name), usageOf(program, command),
                                                  troffOf(command.summary)));
        if (!command.help.isEmpty())
            lines.append(u".PP\n"_s + paragraphs(command.help));
        if (!command.examples.isEmpty())
            lines.append(u".PP\n"_s + exampleLines(command.examples));
        if (!command.options.isEmpty())
            lines.append(optionParagraphs(command.options));
    }
    return lines.join(u'\n');
}

} // namespace

QString manualPage(const ProgramText& program)
{
    const bool hasCommands = !program.groups.isEmpty();
    return title(program.name, program.version) +
           section(u"NAME"_s, troffOf(program.name) + u" \\- "_s + troffOf(program.summary)) +
           section(u"SYNOPSIS"_s, u"\\fB%1\\fR %2"_s.arg(program.name, troffOf(program.usage))) +
           section(u"DESCRIPTION"_s, paragraphs(program.help)) +
           section(u"EXAMPLES"_s, exampleLines(program.examples)) +
           section(hasCommands ? u"OPTIONS OF EVERY COMMAND"_s : u"OPTIONS"_s,
                   optionParagraphs(program.options)) +
           section(u"COMMANDS"_s, commandSections(program)) +
           section(u"EXIT STATUS"_s, exitCodeParagraphs(program));
}

QString manualPage(const ProgramText& program, const CommandText& command)
{
    const QString name = program.name + u'-' + QString(command.name).replace(u' ', u'-');
    return title(name, program.version) +
           section(u"NAME"_s, troffOf(name) + u" \\- "_s + troffOf(command.summary)) +
           section(u"SYNOPSIS"_s, usageOf(program, command)) +
           section(u"DESCRIPTION"_s, paragraphs(command.help)) +
           section(u"EXAMPLES"_s, exampleLines(command.examples)) +
           section(u"OPTIONS"_s, optionParagraphs(command.options + program.commonOptionsOf(command))) +
           section(u"EXIT STATUS"_s, exitCodeParagraphs(program));
}

} // namespace ringmaster::cli
