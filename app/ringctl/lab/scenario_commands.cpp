// SPDX-License-Identifier: GPL-3.0-or-later
// scenario run, list, show: .ring scripts and the built-in stories.
#include "app/common/interrupt.h"
#include "app/common/nearest_word.h"
#include "app/ringctl/access/credential_options.h"
#include "app/ringctl/one_cluster.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/standard_output.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/lab/scenario/clusters.h"
#include "nodecore/lab/scenario/parser.h"
#include "nodecore/lab/scenario/runner.h"
#include "nodecore/lab/scenario/stories.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonObject>

#include <algorithm>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;
using scenario::Run;

namespace {

// Only the keys after the first one are named.
QString holdingText(const scenario::NodeSight& node, const QList<scenario::RunKey>& keys)
{
    if (!node.hasAnswered)
        return u"(away)"_s;
    QStringList parts;
    for (const scenario::RunKey& key : keys) {
        const QString name = &key == &keys.first() ? QString() : shown(key.name) + u'=';
        for (const ClientVersion& version : scenario::presentVersions(node.copies.value(key.name)))
            parts.append(name +
                         (version.deleted ? u"tombstone"_s : u"\"%1\""_s.arg(preview(version.value, 40))));
    }
    if (parts.isEmpty())
        parts.append(keys.isEmpty() ? counted(node.keys, u"key"_s) : u"-"_s);
    for (auto hints = node.hints.begin(); hints != node.hints.end(); ++hints)
        parts.append(u"(%1 for %2)"_s.arg(counted(*hints, u"hint"_s), hints.key()));
    return parts.join(u' ');
}

void printSentence(const Run& run, qsizetype step)
{
    if (step == 0)
        print(run.script.title);
    print(u"\n%1. %2"_s.arg(step + 1).arg(run.cast.filled(run.script.steps.at(step).sentence)));
}

void printStatement(const Run& run)
{
    const QList<scenario::Verdict>& verdicts = run.steps.last().verdicts;
    const scenario::Verdict& verdict = verdicts.last();
    const auto& statement = run.script.steps.at(run.steps.size() - 1).statements.at(verdicts.size() - 1);
    const bool isCheck = statement.mode != scenario::Statement::Mode::Act;
    const QString mark = !verdict.isOk ? u"FAILED"_s : isCheck ? u"ok"_s : QString();
    const QString remark = verdict.remark.isEmpty() ? QString() : u" -> "_s + shown(verdict.remark.toUtf8());
    print(u"%1 %2%3"_s.arg(mark.rightJustified(6), run.cast.filled(statement.text), remark));
}

void printSight(const scenario::Sight& sight)
{
    QStringList nodes;
    for (const scenario::NodeSight& node : sight.nodes)
        nodes.append(u"%1: %2"_s.arg(node.name, holdingText(node, sight.keys)));
    print(u"       | %1 |"_s.arg(nodes.join(u" | "_s)));
}

QString outcomeWord(Run::Outcome outcome)
{
    switch (outcome) {
    case Run::Outcome::Passed:
        return u"passed"_s;
    case Run::Outcome::Failed:
        return u"failed"_s;
    case Run::Outcome::NotStarted:
        return u"not started"_s;
    case Run::Outcome::Open:
    case Run::Outcome::Stopped:
        break;
    }
    return u"stopped"_s;
}

// Prints each sentence, statement and sight of the runner's runs as soon as it is known.
void printAsItRuns(const scenario::Runner& runner)
{
    using scenario::Runner;
    const Run& run = runner.run();
    QObject::connect(&runner, &Runner::statementEnded, &runner, [&run] { printStatement(run); });
    QObject::connect(&runner, &Runner::stepEnded, &runner, [&run] { printSight(run.sight); });
    QObject::connect(&runner, &Runner::changed, &runner, [&run, announced = qsizetype(0)]() mutable {
        if (run.phase == Run::Phase::Preparing)
            announced = 0;
        if (run.phase == Run::Phase::BeforeStep && announced == run.steps.size())
            printSentence(run, announced++);
        flushOutput();
    });
}

// One line, such as "Read repair: passed, 8 checks held."
QString outcomeText(const Run& run)
{
    const QString text = run.outcome == Run::Outcome::Passed
                             ? u"passed, %1 held."_s.arg(counted(run.checksHeld(), u"check"_s))
                             : u"%1. %2"_s.arg(outcomeWord(run.outcome), run.problem).trimmed();
    return u"%1: %2 %3"_s.arg(run.script.title, text, run.leftovers).trimmed();
}

QJsonObject runJson(const Run& run)
{
    QJsonArray steps;
    for (qsizetype step = 0; step < run.steps.size(); ++step) {
        const scenario::Step& planned = run.script.steps.at(step);
        QJsonArray statements;
        for (const scenario::Verdict& verdict : run.steps.at(step).verdicts) {
            const scenario::Statement& statement = planned.statements.at(statements.size());
            statements.append(QJsonObject{{u"line"_s, statement.line},
                                          {u"text"_s, run.cast.filled(statement.text)},
                                          {u"check"_s, statement.mode != scenario::Statement::Mode::Act},
                                          {u"ok"_s, verdict.isOk},
                                          {u"remark"_s, verdict.remark}});
        }
        steps.append(
            QJsonObject{{u"sentence"_s, run.cast.filled(planned.sentence)}, {u"statements"_s, statements}});
    }
    return {{u"title"_s, run.script.title},
            {u"outcome"_s, outcomeWord(run.outcome)},
            {u"checks_held"_s, run.checksHeld()},
            {u"problem"_s, run.problem},
            {u"leftovers"_s, run.leftovers},
            {u"key"_s, QString::fromUtf8(run.key)},
            {u"steps"_s, steps}};
}

using PortPointer = std::unique_ptr<scenario::ClusterPort>;

ExitCode noSuchStory(const Invocation& in, const QString& name, const QString& what)
{
    QStringList names;
    for (const scenario::Story& story : scenario::stories())
        names.append(story.name);
    const QString guess = cli::suggestion(name, names);
    return fail(ExitCode::Usage, u"usage"_s,
                u"There is no %1 \"%2\"%3 See \"ringctl scenario list\"."_s.arg(
                    what, name, guess.isEmpty() ? u"."_s : guess),
                in.json);
}

Result<PortPointer> portInFolder(const QString& folder)
{
    const auto file = ClusterFile::read(folder);
    if (!file)
        return std::unexpected(file.error());
    if (!*file)
        return failure(ErrorCode::Malformed, u"There is no cluster in \"%1\"."_s.arg(folder));
    LocalClusterSpec spec;
    spec.folder = folder;
    auto cluster = LocalCluster::open(spec);
    if (!cluster)
        return std::unexpected(cluster.error());
    return std::make_unique<scenario::FolderCluster>(std::move(*cluster));
}

Result<PortPointer> portFor(const Invocation& in)
{
    if (in.isSet(u"dir"_s) + in.isSet(u"url"_s) + in.isSet(u"temporary"_s) > 1)
        return failure(ErrorCode::Malformed, u"Give only one of --url, --dir and --temporary."_s);
    if (in.isSet(u"dir"_s) && !in.shell)
        return portInFolder(in.value(u"dir"_s));
    if (in.isSet(u"temporary"_s) || !in.nodesGiven)
        return std::make_unique<scenario::TemporaryCluster>();
    if (const auto used = useCredentials(in, PasswordPrompt::Allowed); !used)
        return std::unexpected(used.error());
    const auto nodes = checkSingleCluster(in.nodes, true);
    if (!nodes)
        return std::unexpected(nodes.error());
    return std::make_unique<scenario::AttachedCluster>(*nodes);
}

// Asks before a script breaks a cluster that may have other clients. Returns nothing to continue, or the exit
// code.
std::optional<ExitCode> confirmBreaking(const Invocation& in, const QList<scenario::Script>& scripts,
                                        scenario::Control control)
{
    using scenario::Control;
    // Without control of the processes, a script that needs it is refused later.
    const auto breaks = std::ranges::find_if(scripts, [control](const scenario::Script& script) {
        return script.breaksCluster() &&
               (control != Control::Requests || !script.has(scenario::Subject::Process));
    });
    if (control == Control::Members || breaks == scripts.end() || in.isSet(u"yes"_s))
        return std::nullopt;
    const QString place = control == Control::Processes ? u"in "_s + in.value(u"dir"_s)
                                                        : u"at "_s + in.nodes.first().toDisplayString();
    if (!in.json) {
        print(u"\"%1\" breaks the cluster %2 on purpose."_s.arg(breaks->title, place));
        print(u"Until the script ends, requests of other clients may be slow, stale or refused."_s);
        print(u"With --temporary it runs on a cluster of its own."_s);
    }
    flushOutput();
    return confirm(in);
}

ExitCode exitCodeOf(const scenario::Run& run)
{
    if (run.outcome == scenario::Run::Outcome::NotStarted)
        return ExitCode::Conflict;
    const bool isClean = run.outcome == scenario::Run::Outcome::Passed && run.leftovers.isEmpty();
    return isClean ? ExitCode::Ok : ExitCode::Failed;
}

// Stops at the first run that does not pass.
ExitCode playScripts(const Invocation& in, const QList<scenario::Script>& scripts, int rounds,
                     scenario::Runner& runner, scenario::ClusterPort& port)
{
    QEventLoop loop;
    cli::Interrupt interrupt;
    bool isInterrupted = false;
    QObject::connect(&runner, &scenario::Runner::finished, &loop, &QEventLoop::quit);
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &runner, [&] {
        note(u"stopping: healing the faults and deleting the keys"_s);
        isInterrupted = true;
        runner.stop();
    });
    ExitCode code = ExitCode::Ok;
    QJsonArray runs;
    for (qsizetype i = 0; i < rounds * scripts.size() && code == ExitCode::Ok; ++i) {
        runner.start(scripts.at(i % scripts.size()), port);
        runner.play();
        loop.exec();
        code = isInterrupted ? ExitCode::Failed : exitCodeOf(runner.run());
        if (in.json)
            runs.append(runJson(runner.run()));
        else if (code == ExitCode::Ok)
            print(u"\n%1\n"_s.arg(outcomeText(runner.run())));
        else
            note(u"ringctl: %1"_s.arg(outcomeText(runner.run())));
    }
    if (in.json)
        printJson({{u"runs"_s, runs}});
    else if (code == ExitCode::Conflict && port.control() != scenario::Control::Members)
        note(u"Nothing was changed. With --temporary it runs on a cluster of its own."_s);
    return code;
}

ExitCode runScenarios(const Invocation& in)
{
    const auto rounds = in.intValue(u"repeat"_s, 1, 1000);
    const auto pace = in.realValue(u"pace"_s, 0, 600);
    if (!rounds || !pace)
        return fail(rounds ? pace.error() : rounds.error(), in.json);
    QList<scenario::Script> scripts;
    for (const QString& name : in.arguments) {
        const scenario::Story* story = scenario::storyNamed(name);
        if (story == nullptr && !QFileInfo::exists(name))
            return noSuchStory(in, name, u"story or file"_s);
        const auto script = story != nullptr ? story->script : scenario::readScript(name);
        if (!script)
            return fail(ExitCode::Usage, u"malformed"_s, script.error().message, in.json);
        scripts.append(*script);
    }
    const auto port = portFor(in);
    if (!port)
        return fail(port.error(), in.json);
    if ((*port)->control() == scenario::Control::Requests) {
        if (const auto members = membersOf(in); !members)
            return fail(members.error(), in.json);
    }
    if (const std::optional<ExitCode> refused = confirmBreaking(in, scripts, (*port)->control()))
        return *refused;
    scenario::Runner runner;
    runner.setPace(std::chrono::milliseconds(qint64(*pace * 1000)));
    if (!in.json)
        printAsItRuns(runner);
    return playScripts(in, scripts, *rounds, runner, **port);
}

ExitCode listScenarios(const Invocation& in)
{
    QList<QStringList> rows;
    QJsonArray all;
    for (const scenario::Story& story : scenario::stories()) {
        rows.append({story.name, story.script.about});
        all.append(QJsonObject{
            {u"name"_s, story.name}, {u"title"_s, story.script.title}, {u"about"_s, story.script.about}});
    }
    if (in.json)
        printJson({{u"stories"_s, all}});
    else
        print(table({u"NAME"_s, u"WHAT IT SHOWS"_s}, rows));
    return ExitCode::Ok;
}

ExitCode showScenario(const Invocation& in)
{
    const scenario::Story* story = scenario::storyNamed(in.arguments.first());
    if (story == nullptr)
        return noSuchStory(in, in.arguments.first(), u"story"_s);
    if (in.json)
        printJson({{u"name"_s, story->name}, {u"source"_s, QString::fromUtf8(story->source)}});
    else
        printRaw(story->source);
    return ExitCode::Ok;
}

} // namespace

QList<Command> scenarioCommands()
{
    constexpr int mostScripts = 100;
    return {{u"scenario run"_s,
             u"NAME|FILE..."_s,
             1,
             u"Run stories or .ring scripts, and check what they claim."_s,
             u"Runs on the cluster of --dir, --url or $RINGCTL_URL; without them, on a temporary cluster. "
             "Most scripts cut links or kill nodes, so ringctl asks first unless the cluster is temporary. "
             "Scripts that kill or pause nodes need --dir or a temporary cluster. A script uses only keys "
             "of its own. At its end, after a failure and after Ctrl-C it heals its faults, restarts the "
             "nodes that it killed, and deletes its keys. Exit code 1: a check failed; 2: the script is "
             "invalid; 6: the cluster cannot play it."_s,
             {{u"dir"_s,
               u"Run on the running cluster in this folder. Only on a local one can a script kill nodes."_s,
               u"DIR"_s},
              {u"temporary"_s, u"Run on a temporary cluster, even if $RINGCTL_URL is set."_s},
              yesOption(u"Do not ask before breaking the cluster."_s),
              {u"pace"_s, u"Wait so long before each step (default 0)."_s, u"SECONDS"_s, u"0"_s},
              {u"repeat"_s, u"Run so many times, or until a run fails (default 1)."_s, u"N"_s, u"1"_s}},
             runScenarios,
             mostScripts - 1,
             false},
            {u"scenario list"_s, {}, 0, u"List the built-in stories."_s, {}, {}, listScenarios, 0, false},
            {u"scenario show"_s,
             u"NAME"_s,
             1,
             u"Print the script of a built-in story."_s,
             u"Save it in a file to begin a script of your own."_s,
             {},
             showScenario,
             0,
             false}};
}

} // namespace ringmaster::ctl
