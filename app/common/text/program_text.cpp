// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/text/program_text.h"

namespace ringmaster::cli {

QList<CommandText> ProgramText::commands() const
{
    QList<CommandText> all;
    for (const CommandGroup& group : groups)
        all += group.commands;
    return all;
}

QList<OptionText> ProgramText::commonOptionsOf(const CommandText& command) const
{
    QList<OptionText> common = options;
    for (const OptionText& own : command.options)
        common.removeIf([&own](const OptionText& option) { return option.names == own.names; });
    return common;
}

const CommandText* ProgramText::find(const QStringList& words) const
{
    const CommandText* found = nullptr;
    for (const CommandGroup& group : groups) {
        for (const CommandText& command : group.commands) {
            const QStringList its = command.name.split(QLatin1Char(' '));
            const bool isLonger = found == nullptr || command.name.size() > found->name.size();
            if (isLonger && words.mid(0, its.size()) == its)
                found = &command;
        }
    }
    return found;
}

QString withDashes(const QString& optionName)
{
    return (optionName.size() == 1 ? QStringLiteral("-") : QStringLiteral("--")) + optionName;
}

} // namespace ringmaster::cli
