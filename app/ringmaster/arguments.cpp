// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringmaster/arguments.h"

#include "app/common/existing_file.h"
#include "app/common/written_path.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/base/build.h"
#include "nodecore/lab/scenario/parser.h"
#include "nodecore/lab/scenario/stories.h"
#include "ui/flows/clusters/node_url.h"

#include <QCommandLineParser>
#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

namespace ringmaster {
namespace {

constexpr int mostNodes = 32;
constexpr int nodesOfFirstCluster = 5; // enough for fallbacks, and for a quorum on both sides of a split

std::unexpected<Error> wrong(const QString& message)
{
    return failure(ErrorCode::Malformed, message + QStringLiteral("\nTry: ringmaster --help"));
}

// Returns ringctl's default folder. Earlier versions of the window used another one, which is kept if it
// contains the only cluster.
QString defaultFolder()
{
    const QString folder = defaultClusterFolder();
    const QString data = QStandardPaths::writableLocation(QStandardPaths::AppDataLocation);
    const QString former = QDir(data).filePath(QStringLiteral("clusters/default"));
    const bool keepsFormer = !folder.isEmpty() && !QFileInfo::exists(folder) && QFileInfo::exists(former);
    return keepsFormer ? former : folder;
}

Result<std::optional<QUrl>> attachUrl(const QCommandLineParser& parser)
{
    if (!parser.isSet(QStringLiteral("attach")))
        return std::nullopt;
    Result<QUrl> url = nodeUrlFrom(parser.value(QStringLiteral("attach")));
    if (!url)
        return wrong(QStringLiteral("--attach: ") + url.error().message);
    return *url;
}

void addOptions(QCommandLineParser& parser)
{
    parser.setApplicationDescription(QStringLiteral(
        "A window for a Dynamo-style cluster. It starts a cluster on this machine, or shows a running one. "
        "Without --dir, --nodes, --base-port and --attach it offers the known clusters, if there are any. "
        "Exit codes: 2 for an invalid command line, 3 without a display."));
    parser.addOptions({
        {QStringLiteral("nodes"),
         QStringLiteral("The number of nodes of a new local cluster (default 3; 5 for the first cluster, "
                        "which the window makes unasked)."),
         QStringLiteral("count"), QStringLiteral("3")},
        {QStringLiteral("base-port"),
         QStringLiteral(
             "The HTTP ports of a new local cluster are P+1, P+2, ...; each peer port is 1000 lower "
             "(default 8100). With 0, or if one of these is in use, free ports are picked."),
         QStringLiteral("P"), QString::number(usualBasePort)},
        {QStringLiteral("dir"), QStringLiteral("The folder of the cluster: a local one, or one on servers."),
         QStringLiteral("folder"), defaultFolder()},
        {QStringLiteral("attach"),
         QStringLiteral("Shows the cluster of the node at this URL. Starts and stops no nodes."),
         QStringLiteral("url")},
        {QStringLiteral("replay"),
         QStringLiteral("Plays a seed of the simulator, or a file of \"ringctl record\" or \"ringsim "
                        "--save\". Needs no cluster. For a picture: --screenshot replay."),
         QStringLiteral("seed|file")},
        {QStringLiteral("mutant"),
         QStringLiteral("Plays the seed with this rule of the engine broken; see ringsim_mutants --list."),
         QStringLiteral("name")},
        {QStringLiteral("present"),
         QStringLiteral(
             "Shows a story or a .ring file on the full screen, on a temporary cluster; \"live\" shows the "
             "cluster. With --screenshot present, a story is saved: to an HTML file that steps through it in "
             "a browser, to a PDF with a page for each step, or "
             "the step of --select to an SVG or PNG file, or with --frames each message."),
         QStringLiteral("story")},
        {QStringLiteral("add-to-menu"),
         QStringLiteral("Puts this program into your desktop's menu of applications, and ends.")},
    });
}

void addPictureOptions(QCommandLineParser& parser)
{
    parser.addOptions({
        {QStringLiteral("screenshot"),
         QStringLiteral(
             "Writes a picture of a page (live or ring, plan, faults, keys, conflicts, changes, requests, "
             "events, logs, dashboard, replicas, check, backups, users, settings, servers or nodes, stories, "
             "manual) to "
             "the PNG file that is given as an argument, and ends. Needs no display."),
         QStringLiteral("page")},
        {QStringLiteral("overwrite"), QStringLiteral("Replaces the files of --screenshot if they exist.")},
        {QStringLiteral("select"),
         QStringLiteral("What the picture shows: a key, the id of a request, STORY:STEPS, a plan such as "
                        "\"join, leave n2\", or the seconds of a check, which writes keys of its own."),
         QStringLiteral("key")},
        {QStringLiteral("size"), QStringLiteral("Of the picture (default 1440x900)."), QStringLiteral("WxH"),
         QStringLiteral("1440x900")},
        {QStringLiteral("delay"),
         QStringLiteral(
             "Watch the cluster for so long before the picture, so that charts and events have content."),
         QStringLiteral("seconds"), QStringLiteral("0")},
        {QStringLiteral("frames"),
         QStringLiteral("Writes so many pictures of a page for a film, 15 a second: NAME-001.png and so on. "
                        "With --select :failover the page live plays its tour."),
         QStringLiteral("count"), QStringLiteral("0")},
        {QStringLiteral("theme"),
         QStringLiteral(
             "light, dark or system. The default is the last choice in the window, and system for a "
             "picture. For a picture also both: NAME.png becomes "
             "NAME-light.png and NAME-dark.png."),
         QStringLiteral("name"), QStringLiteral("system")},
    });
}

Result<std::optional<Screenshot>> screenshotFrom(const QCommandLineParser& parser)
{
    if (!parser.isSet(QStringLiteral("screenshot")))
        return std::nullopt;
    if (parser.positionalArguments().size() != 1)
        return wrong(QStringLiteral("--screenshot needs one file: ringmaster --screenshot live live.png"));
    const QStringList sides = parser.value(QStringLiteral("size")).split(QLatin1Char('x'));
    const QSize size(sides.value(0).toInt(), sides.value(1).toInt());
    if (sides.size() != 2 || size.width() < 200 || size.height() < 200 || size.width() > 8000 ||
        size.height() > 8000)
        return wrong(QStringLiteral("--size takes a width and a height from 200 to 8000, such as 1440x900."));
    bool isNumber = false;
    const std::chrono::seconds delay{parser.value(QStringLiteral("delay")).toInt(&isNumber)};
    if (!isNumber || delay.count() < 0 || delay > std::chrono::hours(1))
        return wrong(QStringLiteral("--delay takes a number of seconds from 0 to 3600."));
    const int frames = parser.value(QStringLiteral("frames")).toInt(&isNumber);
    if (!isNumber || frames < 0 || frames > 999)
        return wrong(QStringLiteral("--frames takes a number up to 999."));
    if (frames > 0 &&
        (parser.isSet(QStringLiteral("replay")) || parser.value(QStringLiteral("theme")) == u"both"))
        return wrong(QStringLiteral(
            "--frames films a cluster in one theme. It cannot be combined with --replay or --theme both."));
    const Screenshot wanted{.page = parser.value(QStringLiteral("screenshot")),
                            .file = parser.positionalArguments().first(),
                            .select = parser.value(QStringLiteral("select")),
                            .size = size,
                            .delay = delay,
                            .frames = frames,
                            .inBothThemes = parser.value(QStringLiteral("theme")) == u"both"};
    for (const QString& file : parser.isSet(QStringLiteral("overwrite")) ? QStringList() : wanted.files()) {
        if (const Result<void> isNew = cli::checkNothingIsReplaced(file); !isNew)
            return std::unexpected(isNew.error());
    }
    return wanted;
}

// A number is a seed; a file with such a name is given as ./NAME.
Result<std::optional<ReplaySubject>> replayFrom(const QCommandLineParser& parser)
{
    const QString given = parser.value(QStringLiteral("replay"));
    const QString mutant = parser.value(QStringLiteral("mutant"));
    bool isSeed = false;
    const quint64 seed = given.toULongLong(&isSeed);
    if (parser.isSet(QStringLiteral("mutant")) && (!isSeed || mutant.isEmpty()))
        return wrong(QStringLiteral("--mutant needs a name and a seed: --replay 1 --mutant AckBeforeCommit"));
    const bool isSet = parser.isSet(QStringLiteral("replay"));
    if (parser.isSet(QStringLiteral("screenshot")) &&
        isSet != (parser.value(QStringLiteral("screenshot")) == QLatin1String("replay")))
        return wrong(QStringLiteral(
            "The picture of a replay is made with --screenshot replay FILE --replay SEED|FILE."));
    if (!isSet)
        return std::nullopt;
    for (const char* other : {"attach", "dir", "nodes", "base-port", "present"}) {
        if (parser.isSet(QLatin1String(other)))
            return wrong(QStringLiteral("--replay needs no cluster. It cannot be combined with --%1.")
                             .arg(QLatin1String(other)));
    }
    if (isSeed)
        return ReplaySubject(SimulatedSeed{seed, mutant});
    if (!QFileInfo::exists(given))
        return wrong(QStringLiteral("--replay: \"%1\" is neither a seed nor an existing file.").arg(given));
    return ReplaySubject(given);
}

Result<scenario::Script> scriptNamed(const QString& given)
{
    if (const scenario::Story* story = scenario::storyNamed(given))
        return story->script;
    if (QFileInfo::exists(given))
        return scenario::readScript(given);
    QStringList names;
    for (const scenario::Story& story : scenario::stories())
        names.append(story.name);
    return wrong(QStringLiteral("--present: \"%1\" is neither a file, nor live, nor one of the stories: %2.")
                     .arg(given, names.join(u", ")));
}

Result<std::optional<scenario::Script>> storyFrom(const QCommandLineParser& parser)
{
    const bool isSet = parser.isSet(QStringLiteral("present"));
    const bool isStory = isSet && parser.value(QStringLiteral("present")) != u"live";
    const bool isSaved = parser.value(QStringLiteral("screenshot")) == u"present";
    if (isSaved ? !isStory : isSet && parser.isSet(QStringLiteral("screenshot")))
        return wrong(QStringLiteral("A story is saved with --screenshot present FILE --present STORY."));
    if (!isStory)
        return std::nullopt;
    for (const char* other : {"attach", "dir", "nodes", "base-port"}) {
        if (parser.isSet(QLatin1String(other)))
            return wrong(
                QStringLiteral(
                    "A story has a cluster of its own. --present STORY cannot be combined with --%1.")
                    .arg(QLatin1String(other)));
    }
    if (parser.isSet(QStringLiteral("size")))
        return wrong(QStringLiteral("The pictures of a story have one size. An SVG or a PDF can be scaled."));
    const Result<scenario::Script> script = scriptNamed(parser.value(QStringLiteral("present")));
    if (!script)
        return std::unexpected(script.error());
    const int step = parser.value(QStringLiteral("select")).toInt();
    if (parser.isSet(QStringLiteral("select")) && (step < 1 || step > script->steps.size()))
        return wrong(
            QStringLiteral("--select takes a step of the story, from 1 to %1.").arg(script->steps.size()));
    return *script;
}

Result<Arguments> withCluster(Arguments parsed, const QCommandLineParser& parser)
{
    const auto isSet = [&](const char* option) { return parser.isSet(QLatin1String(option)); };
    bool isNumber = false;
    parsed.basePort = parser.value(QStringLiteral("base-port")).toInt(&isNumber);
    if (!isNumber || parsed.basePort < 0 || parsed.basePort > highestBasePort)
        return wrong(QStringLiteral("--base-port needs a number from 0 to %1.").arg(highestBasePort));
    const QString folder = parser.value(QStringLiteral("dir"));
    if (folder.isEmpty() && !isSet("attach"))
        return wrong(
            isSet("dir")
                ? QStringLiteral("--dir needs a folder.")
                : QStringLiteral(
                      "The default folder is unknown, because $HOME is not set. Name a folder with --dir."));
    if (const Result<void> plain = cli::checkNeedsNoShell(folder); !plain)
        return wrong(plain.error().message);
    parsed.folder = QDir(clusterFolderNamed(folder)).absolutePath();
    if (const Result<void> named = cli::checkFoldersAreUtf8(parsed.folder); !named && !isSet("attach"))
        return wrong(named.error().message);
    Result<std::optional<QUrl>> attach = attachUrl(parser);
    if (!attach)
        return std::unexpected(attach.error());
    parsed.attach = *attach;
    if (parsed.attach && (isSet("dir") || isSet("nodes") || isSet("base-port")))
        return wrong(QStringLiteral("--attach shows a running cluster. It cannot be combined with --dir, "
                                    "--nodes or --base-port, which are for a local cluster."));
    parsed.namesCluster = parsed.attach || parsed.screenshot || isSet("dir") || isSet("nodes");
    if (!parsed.namesCluster && !isSet("base-port"))
        parsed.nodes = nodesOfFirstCluster;
    parsed.presentsCluster = isSet("present");
    parsed.namesCluster = parsed.namesCluster || isSet("base-port") || parsed.presentsCluster;
    return parsed;
}

} // namespace

QString Screenshot::fileWith(const QString& tag) const
{
    return QString(file).insert(file.size() - QFileInfo(file).suffix().size() - 1, u'-' + tag);
}

QString Screenshot::fileOfFrame(int frame) const
{
    return fileWith(QString::number(frame).rightJustified(3, u'0'));
}

QStringList Screenshot::files() const
{
    if (inBothThemes)
        return {fileWith(QStringLiteral("light")), fileWith(QStringLiteral("dark"))};
    QStringList ofFrames;
    for (int frame = 1; frame <= frames; ++frame)
        ofFrames.append(fileOfFrame(frame));
    return frames > 0 ? ofFrames : QStringList{file};
}

Result<Arguments> parseArguments(const QStringList& arguments)
{
    QCommandLineParser parser;
    addOptions(parser);
    addPictureOptions(parser);
    parser.addHelpOption();
    parser.addVersionOption();
    if (!parser.parse(arguments))
        return wrong(parser.errorText());
    const QStringList given = parser.optionNames();
    for (const QString& name : given) {
        if (given.count(name) > 1)
            return wrong(QStringLiteral("--%1 is given twice.").arg(name));
    }
    Arguments parsed;
    if (parser.isSet(QStringLiteral("help"))) {
        parsed.answer = parser.helpText();
        return parsed;
    }
    if (parser.isSet(QStringLiteral("version"))) {
        parsed.answer = QStringLiteral("ringmaster %1 (build %2)\n").arg(releaseVersion(), buildName());
        return parsed;
    }
    parsed.addsMenuEntry = parser.isSet(QStringLiteral("add-to-menu"));
    if (parsed.addsMenuEntry)
        return arguments.size() == 2 ? Result<Arguments>(parsed)
                                     : wrong(QStringLiteral("--add-to-menu stands alone."));
    Result<std::optional<Screenshot>> screenshot = screenshotFrom(parser);
    if (!screenshot)
        return std::unexpected(screenshot.error());
    parsed.screenshot = *screenshot;
    if (!parsed.screenshot && !parser.positionalArguments().isEmpty())
        return wrong(QStringLiteral("Unexpected argument \"%1\".").arg(parser.positionalArguments().first()));
    bool ok = false;
    parsed.nodes = parser.value(QStringLiteral("nodes")).toInt(&ok);
    if (!ok || parsed.nodes < 1 || parsed.nodes > mostNodes)
        return wrong(QStringLiteral("--nodes needs a number from 1 to %1.").arg(mostNodes));
    const QString themeName = parser.value(QStringLiteral("theme"));
    const bool isBoth = parsed.screenshot && parsed.screenshot->inBothThemes;
    const std::optional<ThemeMode> theme = isBoth ? ThemeMode::Light : themeModeNamed(themeName);
    if (!theme)
        return wrong(QStringLiteral("--theme must be light, dark or system."));
    if (parser.isSet(QStringLiteral("theme")) || parsed.screenshot)
        parsed.theme = theme;
    const Result<std::optional<ReplaySubject>> replay = replayFrom(parser);
    if (!replay)
        return std::unexpected(replay.error());
    parsed.replay = *replay;
    const Result<std::optional<scenario::Script>> story = storyFrom(parser);
    if (!story)
        return std::unexpected(story.error());
    parsed.story = *story;
    if (parsed.replay || parsed.story)
        return parsed;
    return withCluster(parsed, parser);
}

} // namespace ringmaster
