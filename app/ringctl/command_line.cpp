// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/command_line.h"

#include "app/common/nearest_word.h"
#include "app/common/terminal.h"
#include "app/common/text/help_text.h"
#include "app/common/written_path.h"
#include "app/ringctl/access/credential_options.h"
#include "app/ringctl/advice.h"
#include "app/ringctl/all_commands.h"
#include "app/ringctl/cluster_choice.h"
#include "app/ringctl/one_cluster.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/servers/port_probe.h"
#include "app/ringctl/text_commands.h"
#include "nodecore/base/build.h"
#include "nodecore/base/prefix_slip.h"
#include "nodecore/base/typed_text.h"

#include <QRegularExpression>
#include <QScopeGuard>

#include <algorithm>
#include <ranges>
#include <unistd.h>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// The commands whose first word is `word`: "cluster start" and others for "cluster".
QList<Command> groupOf(const QList<Command>& commands, const QString& word)
{
    QList<Command> group;
    for (const Command& command : commands) {
        if (command.name.startsWith(word + u' '))
            group.append(command);
    }
    return group;
}

// What a person wants who has typed `words`, which are no command. Empty if that is not known.
QString adviceOnWrongCommand(const QList<Command>& commands, const QStringList& words)
{
    static const QStringList kinds{u"counter"_s, u"set"_s, u"map"_s};
    static const QStringList reads{u"get"_s, u"read"_s, u"show"_s, u"list"_s, u"members"_s};
    if (kinds.contains(words.first()) && reads.contains(words.value(1)))
        return u"To read a %1, use \"ringctl get KEY\"."_s.arg(words.first());
    if (words.first() == u"set" && !cli::nearestWord(words.value(1), {u"add"_s, u"remove"_s}))
        return u"To write a key, use \"ringctl put KEY VALUE --replace\"."_s;
    const QString ofCluster = u"cluster "_s + words.first();
    if (groupOf(commands, words.first()).isEmpty() &&
        std::ranges::find(commands, ofCluster, &Command::name) != commands.end())
        return u"Did you mean \"ringctl %1\"?"_s.arg(ofCluster);
    return {};
}

// A sentence with the topics and the first commands that have the word in their summary or as an option;
// empty if none has.
QString helpAbout(const QList<Command>& commands, const QString& word)
{
    constexpr qsizetype mostNamed = 6;
    const QRegularExpression mention(u"\\b%1s?\\b"_s.arg(QRegularExpression::escape(word)),
                                     QRegularExpression::CaseInsensitiveOption);
    QStringList names;
    for (const Command& command : commands) {
        const auto isNamed = [&word](const QCommandLineOption& each) { return each.names().contains(word); };
        if (command.summary.contains(mention) || std::ranges::any_of(command.options, isNamed))
            names.append(command.name);
    }
    for (const cli::CommandGroup& group : ringctlText().groups) {
        if (group.title.contains(mention) || group.help.contains(mention))
            names.prepend(group.topic);
    }
    if (names.isEmpty() || word.isEmpty())
        return {};
    return u" The word is in the help of: %1%2."_s.arg(
        names.mid(0, mostNamed).join(u", "_s), names.size() > mostNamed ? u" and others"_s : QString());
}

// The error for an unknown command, with a suggestion.
QString noSuchCommand(const QList<Command>& commands, const QStringList& words)
{
    if (words.isEmpty())
        return u"No command given."_s;
    const QList<Command> group = groupOf(commands, words.first());
    QStringList names;
    for (const Command& command : group.isEmpty() ? commands : group)
        names.append(command.name);
    if (words.size() == 1 && !group.isEmpty())
        return u"\"ringctl %1\" needs a subcommand: %2."_s.arg(
            words.first(), names.join(u", "_s).remove(words.first() + u' '));
    const QString typed = words.mid(0, group.isEmpty() ? 1 : 2).join(u' ');
    if (const QString advice = adviceOnWrongCommand(commands, words); !advice.isEmpty())
        return u"There is no command \"%1\". %2"_s.arg(typed, advice);
    const QString guess = cli::suggestion(typed, names);
    return u"There is no command \"%1\"%2"_s.arg(typed,
                                                 guess.isEmpty() ? u'.' + helpAbout(commands, typed) : guess);
}

// Returns the command whose name the arguments begin with, or null.
const Command* find(const QList<Command>& commands, const QStringList& arguments)
{
    const Command* found = nullptr;
    for (const Command& command : commands) {
        const QStringList words = command.name.split(u' ');
        if (arguments.mid(0, words.size()) == words)
            found = &command;
    }
    return found;
}

ExitCode usage(const QString& message, bool json)
{
    return fail(ExitCode::Usage, u"usage"_s, message, json);
}

// The error for a wrong number of arguments; empty if the number is right.
QString wrongArguments(const Command& command, qsizetype given)
{
    if (given >= command.argumentCount && given <= command.argumentCount + command.optionalCount)
        return {};
    const QString name = u"\"ringctl %1\""_s.arg(command.name);
    if (given == 0)
        return u"%1 needs %2."_s.arg(name, command.arguments);
    return u"%1 takes %2, and %3 given."_s.arg(
        name, command.arguments.isEmpty() ? u"no arguments"_s : command.arguments,
        counted(given, u"argument"_s) + (given == 1 ? u" was"_s : u" were"_s));
}

QString problemOf(const QCommandLineParser& parser, const Command& command)
{
    const QStringList unknown = parser.unknownOptionNames();
    if (unknown.isEmpty())
        return parser.errorText();
    QStringList known;
    for (const QCommandLineOption& option : optionsOf(command))
        known += option.names();
    known.removeIf([](const QString& name) { return name.size() == 1; }); // any letter is near any other
    const bool isLetterOfQuorum = QStringList{u"r"_s, u"w"_s}.contains(unknown.first(), Qt::CaseInsensitive);
    const QString guess = cli::suggestion(isLetterOfQuorum ? u"quorum"_s : unknown.first(), known, u"--"_s);
    return u"There is no option --%1%2"_s.arg(unknown.first(), guess.isEmpty() ? u"."_s : guess);
}

// Commands that change no data and no membership: running one against the wrong cluster does no harm.
bool changesNothing(const Command& command)
{
    static const QStringList harmless{
        u"get"_s,     u"keys"_s,    u"export"_s,     u"placement"_s,    u"conflicts"_s,
        u"status"_s,  u"latency"_s, u"ring"_s,       u"hints"_s,        u"trace"_s,
        u"repair"_s,  u"scrub"_s,   u"fault show"_s, u"cluster plan"_s, u"cluster progress"_s,
        u"history"_s, u"whoami"_s,  u"user list"_s,  u"token list"_s,   u"proxy"_s,
        u"watch"_s,   u"range"_s,   u"alerts"_s};
    return harmless.contains(command.name);
}

bool isCommonOptionWithValue(const QString& word)
{
    return std::ranges::any_of(commonOptions(), [&](const QCommandLineOption& option) {
        return !option.valueName().isEmpty() && option.names().contains(word.mid(2));
    });
}

Invocation invocationOf(const Command& command, const QCommandLineParser& parser)
{
    Invocation invocation;
    invocation.arguments = parser.positionalArguments();
    invocation.json = parser.isSet(u"json"_s);
    invocation.isOnTerminal = cli::terminalSize(STDOUT_FILENO).has_value();
    invocation.options = &parser;
    for (const QCommandLineOption& option : optionsOf(command)) {
        if (parser.isSet(option))
            invocation.setOptions += option.names();
    }
    return invocation;
}

// The error for a path that only a shell understands; empty if there is none.
QString slipInPath(const Command& command, const QCommandLineParser& parser)
{
    QStringList paths;
    for (const auto& [name, argument] :
         std::views::zip(command.arguments.split(u' '), parser.positionalArguments()))
        paths.append(cli::namesPath(name) ? argument : QString());
    for (const QCommandLineOption& option : optionsOf(command))
        paths += cli::namesPath(option.valueName()) ? parser.values(option) : QStringList();
    for (const QString& path : std::as_const(paths)) {
        if (const Result<void> plain = cli::checkNeedsNoShell(path); !plain)
            return plain.error().message;
    }
    return {};
}

// The error for an option of which only the last value would count; empty if there is none.
QString repeatedOption(const Command& command, const QCommandLineParser& parser)
{
    for (const QCommandLineOption& option : optionsOf(command)) {
        QStringList values = option.valueName().isEmpty() ? QStringList() : parser.values(option);
        values.removeDuplicates();
        const QString name = u"--"_s + option.names().last();
        // A wrapper script names the cluster and the user, and its caller may overrule them.
        if (values.size() > 1 && !command.repeatable.contains(option.names().last()) &&
            !isCommonOptionWithValue(name))
            return name + u" is given twice, and takes only one value."_s;
    }
    return {};
}

// "backup ls" must not make a backup in ./ls. Returns the error; empty if the argument is no such word.
QString mistakenSubcommand(const Command& command, const QStringList& arguments)
{
    static const QStringList verbs =
        u"ls show info status check create make new run start now restore delete remove rm prune help"_s
            .split(u' ');
    QStringList subcommands;
    for (const Command& each : groupOf(allCommands(), command.name))
        subcommands.append(each.name.section(u' ', -1));
    const QString word = arguments.value(0);
    if (subcommands.isEmpty() || word.contains(u'/') || QFile::exists(word) ||
        !(verbs.contains(word, Qt::CaseInsensitive) || cli::nearestWord(word.toLower(), subcommands)))
        return {};
    return u"There is no command \"%1 %2\"; there are %3. For a new folder of that name, write ./%2."_s.arg(
        command.name, word, subcommands.join(u", "_s));
}

// Qt takes "-5" for an option. For a command with data after its KEY, returns the words with all arguments
// behind "--", negative numbers among them.
QStringList withNumbersAsArguments(const Command& command, const QStringList& words)
{
    if (!command.arguments.startsWith(u"KEY "))
        return words;
    QStringList withValue;
    for (const QCommandLineOption& option : optionsOf(command)) {
        if (!option.valueName().isEmpty())
            withValue += option.names();
    }
    QStringList options;
    QStringList arguments{u"--"_s};
    bool isValue = false;
    for (qsizetype at = 0; at < words.size(); ++at) {
        const QString& word = words.at(at);
        if (!isValue && word == u"--")
            return options + arguments + words.mid(at + 1);
        const bool isOption = !isValue && word.size() > 1 && word.front() == u'-' && !word.at(1).isDigit();
        (isOption || isValue ? options : arguments).append(word);
        isValue = isOption && withValue.contains(word.mid(word.startsWith(u"--") ? 2 : 1));
    }
    return isValue ? options : options + arguments; // the parser reports the missing value
}

// Returns why the prefix is probably not what its user means; empty if it is.
QString slipInPrefix(const Command& command, const Invocation& in)
{
    const qsizetype position =
        command.arguments.split(u' ').indexOf(QRegularExpression(uR"(\[?PREFIX\]?)"_s));
    const QString prefix = in.isSet(u"prefix"_s) ? in.value(u"prefix"_s) : in.arguments.value(position);
    const bool isKept = command.name.endsWith(u" add");
    if (in.isSet(u"literal"_s) || !(isKept ? isSlipInKeptPrefix(prefix) : isSlipInPrefix(prefix)))
        return {};
    return u"A prefix has no wildcards, and is no list. Nothing was done. If keys begin with exactly \"%1\", add --literal."_s
        .arg(prefix);
}

ExitCode run(const Command& command, const QStringList& arguments)
{
    QCommandLineParser parser;
    parser.setSingleDashWordOptionMode(QCommandLineParser::ParseAsLongOptions);
    parser.addOptions(optionsOf(command));
    const bool parsed = parser.parse(QStringList{u"ringctl"_s} + withNumbersAsArguments(command, arguments));
    const bool json = arguments.mid(0, arguments.indexOf(u"--"_s)).contains(u"--json"_s);
    const QString signpost = command.signpost.isEmpty() ? QString() : u' ' + command.signpost;
    const QString seeHelp = signpost + u" See \"ringctl %1 --help\"."_s.arg(command.name);
    if (!parsed)
        return usage(problemOf(parser, command) + seeHelp, json);
    if (parser.isSet(u"help"_s)) {
        const cli::ProgramText& text = ringctlText();
        print(cli::helpOf(text, *text.find(command.name.split(u' ')), cli::helpColumns()));
        return ExitCode::Ok;
    }
    Invocation invocation = invocationOf(command, parser);
    if (const QString repeated = repeatedOption(command, parser); !repeated.isEmpty())
        return usage(repeated + seeHelp, json);
    if (const QString mistaken = mistakenSubcommand(command, invocation.arguments); !mistaken.isEmpty())
        return usage(mistaken, json);
    if (const QString slip = slipInPath(command, parser); !slip.isEmpty())
        return usage(slip, json);
    if (const QString slip = slipInPrefix(command, invocation); !slip.isEmpty())
        return usage(slip, json);
    if (command.arguments == u"FILE" && invocation.arguments == QStringList{QString()})
        return usage(u"The name of the file is empty."_s, json);
    if (const QString wrong = wrongArguments(command, invocation.arguments.size()); !wrong.isEmpty())
        return usage(wrong + seeHelp, json);
    const auto nodes = nodesToAsk(invocation);
    if (!nodes)
        return fail(nodes.error(), json);
    invocation.nodes = *nodes;
    invocation.nodesGiven = parser.isSet(u"url"_s) || !qEnvironmentVariableIsEmpty("RINGCTL_URL");
    if (const Result<void> chosen = chooseCluster(command, invocation); !chosen)
        return chosen.error().code == ErrorCode::Unavailable
                   ? fail(ExitCode::NoAnswer, u"unavailable"_s, chosen.error().message, json)
                   : fail(chosen.error(), json);
    rewriteNotes([typed = invocation](const QString& line) { return withClusterOptions(line, typed); });
    const auto endRewriting = qScopeGuard([] { rewriteNotes(nullptr); });
    if (asksNodes(command, invocation)) {
        if (const auto used = useCredentials(invocation, PasswordPrompt::Allowed); !used)
            return fail(used.error(), json);
        const auto usable = checkSingleCluster(invocation.nodes, !changesNothing(command));
        if (!usable)
            return fail(usable.error(), json);
        invocation.nodes = *usable;
    }
    return command.run(invocation);
}

// words: nothing, a topic, or a command.
ExitCode showHelp(const QStringList& words)
{
    const std::optional<QString> help =
        words.isEmpty() ? cli::overviewOf(ringctlText(), cli::helpColumns())
                        : cli::helpOfTopic(ringctlText(), words.first(), cli::helpColumns());
    if (!help || words.size() > 1)
        return runCommandLine(words + QStringList{u"--help"_s});
    print(*help);
    return ExitCode::Ok;
}

} // namespace

Result<QList<QUrl>> nodesToAsk(const Invocation& in)
{
    const QString byDefault = qEnvironmentVariableIsEmpty("RINGCTL_URL")
                                  ? u"http://127.0.0.1:8101"_s
                                  : qEnvironmentVariable("RINGCTL_URL");
    const QString text = in.isSet(u"url"_s) ? in.value(u"url"_s) : byDefault;
    if (text.contains(u'@'))
        return failure(ErrorCode::Malformed,
                       u"An address cannot contain a user or a password. Use --user."_s);
    QList<QUrl> nodes;
    for (const QString& part : typedList(text)) {
        bool isPort = false;
        if (const ushort port = part.toUShort(&isPort);
            isPort && port > 0) // QUrl would take it for an IP address
            return failure(ErrorCode::Malformed,
                           u"\"%1\" is only a port. Write 127.0.0.1:%1 for this machine."_s.arg(part));
        QString address = part;
        if (!address.contains(u"://"_s))
            address.prepend(namesAuthority(in) ? u"https://"_s : u"http://"_s);
        const QUrl url(address, QUrl::StrictMode);
        if (!isNodeUrl(url) || url.path().size() > 1)
            return failure(
                ErrorCode::Malformed,
                u"\"%1\" is not the address of a node, such as http://127.0.0.1:8101."_s.arg(part));
        if (!nodes.isEmpty() && url.scheme() != nodes.first().scheme())
            return failure(ErrorCode::Malformed,
                           u"The addresses of one cluster are all http or all https."_s);
        nodes.append(url);
    }
    if (nodes.isEmpty())
        return failure(ErrorCode::Malformed, u"--url names no node."_s);
    return nodes;
}

ExitCode runCommandLine(const QStringList& arguments)
{
    const QString first = arguments.value(0);
    if (first == "--version"_L1) {
        print(u"ringctl %1 (build %2)"_s.arg(releaseVersion(), buildName()));
        return ExitCode::Ok;
    }
    if (first == "__complete"_L1) {
        printCompletion(arguments.value(1));
        return ExitCode::Ok;
    }
    if (first == "__ports"_L1)
        return runPortProbe(arguments.mid(1));
    if (first == "--help"_L1 || first == "-h"_L1 || first == "help"_L1)
        return showHelp(arguments.mid(1));
    const QList<Command>& commands = allCommands();
    // Options may precede the command: "ringctl --url http://h:1 get k".
    QStringList rest = arguments;
    QStringList before;
    while (rest.value(0).startsWith(u"--"_s)) {
        const bool takesValue = isCommonOptionWithValue(rest.first());
        before += rest.mid(0, takesValue ? 2 : 1);
        rest = rest.mid(takesValue ? 2 : 1);
    }
    const Command* command = find(commands, rest);
    if (command == nullptr) {
        QStringList words = rest;
        words.removeIf([](const QString& word) { return word.startsWith(u'-'); });
        const QList<Command> group = groupOf(commands, words.value(0));
        if (!group.isEmpty() && (rest.contains(u"--help"_s) || rest.contains(u"-h"_s))) {
            print(cli::helpOfGroup(ringctlText(), words.first(), cli::helpColumns()));
            return ExitCode::Ok;
        }
        return usage(noSuchCommand(commands, words) + u" See \"ringctl --help\"."_s,
                     arguments.contains(u"--json"_s));
    }
    Command watched = *command;
    bool hasRun = false;
    watched.run = [&](const Invocation& in) {
        hasRun = true;
        return command->run(in);
    };
    const ExitCode code = run(watched, before + rest.mid(command->name.split(u' ').size()));
    return hasRun || code == ExitCode::Ok ? code : command->exitCodeOfMistakes.value_or(code);
}

} // namespace ringmaster::ctl
