// SPDX-License-Identifier: GPL-3.0-or-later
// completion, manual.
#include "app/ringctl/text_commands.h"

#include "app/common/node_text.h"
#include "app/common/text/completion.h"
#include "app/common/text/manual_page.h"
#include "app/common/text/shell_words.h"
#include "app/ringctl/access/credential_options.h"
#include "app/ringctl/all_commands.h"
#include "app/ringctl/command_line.h"
#include "app/ringctl/parts/await_search.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/base/utf8.h"
#include "nodecore/protocol/index_budget.h"

#include <QFileInfo>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr int maxKeys = 100;

// An invocation with the nodes of the line's --url or of RINGCTL_URL. Also uses the line's credentials.
Invocation asTyped(const QStringList& words)
{
    QCommandLineParser parser;
    parser.addOptions(commonOptions());
    parser.parse(words); // fails at the command's own options, and still reads the others
    Invocation in;
    in.options = &parser;
    in.setOptions = parser.optionNames();
    in.nodes = nodesToAsk(in).value_or(QList<QUrl>());
    if (!useCredentials(in, PasswordPrompt::Never))
        in.nodes.clear();
    in.options = nullptr;
    in.setOptions.clear();
    return in;
}

QStringList membersFor(const Invocation& in)
{
    QStringList names;
    if (const auto members = membersOf(in)) {
        for (const MemberSnapshot& member : *members)
            names.append(member.name);
    }
    return names;
}

// Keys that begin with `typed`, except those that contain characters to escape.
QStringList keysFor(const Invocation& in, const QString& typed)
{
    QStringList keys;
    KeySearch search({.prefix = typed.toUtf8()}, AtGap::GoOn);
    search.keepRingOrder(maxKeys);
    search.beginWithIndex(KeyOrder::Ascending, indexBudget(search.prefix()));
    awaitSearch(search, in.nodes, [&keys](const QList<QByteArray>& found) {
        for (const QByteArray& key : found) {
            if (shown(key).toUtf8() == key)
                keys.append(textFromUtf8(key));
        }
        return keys.size() < maxKeys;
    });
    keys.sort();
    return keys;
}

ExitCode completion(const Invocation& in)
{
    const auto script = cli::completionScript(in.arguments.first());
    if (!script)
        return fail(
            ExitCode::Usage, u"usage"_s,
            u"There is no completion for \"%1\", only for bash, zsh and fish."_s.arg(in.arguments.first()),
            in.json);
    printRaw(script->toUtf8());
    return ExitCode::Ok;
}

ExitCode manual(const Invocation& in)
{
    const cli::ProgramText& text = ringctlText();
    const cli::CommandText* command = text.find(in.arguments);
    QString page;
    if (in.arguments.isEmpty() || in.arguments == QStringList{text.name})
        page = cli::manualPage(text);
    else if (in.arguments == QStringList{u"ringnode"_s})
        page = cli::manualPage(cli::nodeText());
    else if (command && command->name == in.arguments.join(u' '))
        page = cli::manualPage(text, *command);
    else
        return fail(ExitCode::Usage, u"usage"_s,
                    u"There is no command \"%1\". See \"ringctl --help\"."_s.arg(in.arguments.join(u' ')),
                    in.json);
    printRaw(page.toUtf8());
    return ExitCode::Ok;
}

} // namespace

void printCompletion(const QString& line)
{
    const QStringList words = cli::shellWords(line);
    const bool isOfNode = QFileInfo(words.first()).fileName() == "ringnode"_L1;
    cli::Completion found = cli::completionOf(isOfNode ? cli::nodeText() : ringctlText(), line);
    if (found.placeholder == "FILE"_L1)
        return print(QLatin1String(cli::completeFiles));
    if (found.placeholder == "DIR"_L1)
        return print(QLatin1String(cli::completeFolders));
    QStringList more;
    if ((found.placeholder == "NODE"_L1 || found.placeholder == "PEER"_L1) && !isOfNode)
        more = membersFor(asTyped(words));
    else if (found.placeholder == "KEY"_L1)
        more = keysFor(asTyped(words), found.typed);
    for (const QString& word : more) {
        if (word.startsWith(found.typed))
            found.words.append({word, {}});
    }
    for (const auto& [word, help] : found.words)
        printRaw((found.prefix + word + u'\t' + help + u'\n').toUtf8());
}

QList<Command> textCommands()
{
    return {
        {u"completion"_s,
         u"bash|zsh|fish"_s,
         1,
         u"Print a script that completes commands, options, keys and nodes."_s,
         u"In bash: source <(ringctl completion bash). In zsh: source <(ringctl completion zsh). In fish: "
         "ringctl completion fish | source. The script also completes ringnode."_s,
         {},
         completion,
         0,
         false},
        {u"manual"_s,
         u"[COMMAND]"_s,
         0,
         u"Print the manual page of ringctl, of one of its commands, or of ringnode."_s,
         u"To read a page: ringctl manual get | man -l -"_s,
         {},
         manual,
         2,
         false}};
}

} // namespace ringmaster::ctl
