// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/program_arguments.h"
#include "app/common/standard_streams.h"
#include "app/common/utf8_locale.h"
#include "app/ringmaster/arguments.h"
#include "app/ringmaster/display_check.h"
#include "app/ringmaster/menu_entry.h"
#include "app/ringmaster/screenshot.h"
#include "app/ringmaster/story.h"
#include "app/ringmaster/windows.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/base/build.h"
#include "nodecore/io/os/callers_environment.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/shell/main_window.h"

#include <QApplication>
#include <QStyleFactory>

#include <cstdio>
#include <optional>

namespace {

using namespace ringmaster;

// True if there is a cluster that a person may want to open instead of a new one.
bool anyClusterIsKnown()
{
    return !knownClusterFolders(runningNodes()).isEmpty() || !cluster_memory::attachedClusters().isEmpty();
}

// Parses the arguments without a QApplication, because --help needs no display.
Result<Arguments> readArguments(int argc, char* argv[])
{
    const QCoreApplication parser(argc, argv);
    return cli::programArguments(argc, argv).and_then([](const QStringList& given) {
        return parseArguments(QStringList(QCoreApplication::arguments().first()) + given);
    });
}

int addToMenu(int argc, char* argv[])
{
    const QCoreApplication application(argc, argv);
    const Result<QString> entry = addMenuEntry();
    if (!entry) {
        std::fprintf(stderr, "ringmaster: %s\n", qPrintable(entry.error().message));
        return 1;
    }
    const QString said = QStringLiteral("Ringmaster is in your menu. To take it out, delete %1.\n");
    return cli::printAnswer(said.arg(*entry)) ? 0 : 1;
}

} // namespace

int main(int argc, char* argv[])
{
    cli::occupyStandardStreams();
    cli::useUtf8Locale();
    QCoreApplication::setApplicationName(QStringLiteral("ringmaster"));
    QCoreApplication::setApplicationVersion(releaseVersion());
    const Result<Arguments> arguments = readArguments(argc, argv);
    if (!arguments) {
        std::fprintf(stderr, "%s\n", qPrintable(arguments.error().message));
        return 2;
    }
    if (!arguments->answer.isEmpty())
        return cli::printAnswer(arguments->answer) ? 0 : 1;
    if (arguments->addsMenuEntry)
        return addToMenu(argc, argv);
    if (arguments->screenshot)
        setOwnVariable("QT_QPA_PLATFORM", "offscreen");
    std::optional<DisplayCheck> check(std::in_place);
    const QApplication app(argc, argv);
    check.reset();
    // Use the same widget style on all systems. The theme defines the colours.
    QApplication::setStyle(QStyleFactory::create(QStringLiteral("Fusion")));
    Theme theme(arguments->theme.value_or(ThemeMode::System));
    Windows windows(*arguments, theme);
    if (arguments->story)
        return arguments->screenshot ? saveStory(*arguments->story, theme, *arguments->screenshot)
                                     : presentStory(*arguments->story, theme);
    if (arguments->replay) {
        ReplayWindow& replay = windows.openReplay(arguments->replay);
        return arguments->screenshot ? takeScreenshot(replay, theme, *arguments->screenshot)
                                     : QApplication::exec();
    }
    if (!arguments->namesCluster && anyClusterIsKnown()) {
        windows.openStartScreen();
        return QApplication::exec();
    }
    MainWindow& window = windows.openCluster();
    if (arguments->screenshot)
        return takeScreenshot(window, windows.source(), theme, *arguments->screenshot);
    if (arguments->presentsCluster)
        window.openPage(QStringLiteral("live"), QStringLiteral(":present"));
    return QApplication::exec();
}
