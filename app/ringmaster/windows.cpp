// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringmaster/windows.h"

#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/io/os/callers_environment.h"
#include "nodecore/io/os/own_programs.h"
#include "ui/flows/clusters/new_cluster.h"
#include "ui/flows/servers/ssh_banner_dialog.h"
#include "ui/flows/servers/ssh_question_dialog.h"
#include "ui/replay/replay_window.h"
#include "ui/session/local_source.h"
#include "ui/session/remote_source.h"
#include "ui/session/servers/server_source.h"
#include "ui/shell/clusters_window.h"
#include "ui/shell/main_window.h"
#include "ui/theme/theme_memory.h"

#include <QCoreApplication>
#include <QEvent>
#include <QProcess>
#include <QSettings>

#include <algorithm>
#include <cstdio>

namespace ringmaster {
namespace {

std::unique_ptr<ClusterSource> makeSource(const Arguments& arguments)
{
    if (arguments.attach)
        return std::make_unique<RemoteSource>(*arguments.attach,
                                              cluster_memory::otherNodesOf(*arguments.attach));
    // If the record cannot be read, LocalSource refuses the folder too, and the window says so.
    if (const Result<ClusterRecord> record = ClusterRecord::read(arguments.folder);
        record && ClusterRecord::isIn(arguments.folder)) {
        const SshSettings ssh{.configFile = record->sshConfig,
                              .ask = arguments.screenshot ? SshAsker() : askInDialogs(),
                              .tell = arguments.screenshot ? SshTeller() : tellInDialog()};
        return std::make_unique<ServerSource>(arguments.folder, *record, makeSshShell(ssh));
    }
    LocalClusterSpec spec;
    spec.folder = arguments.folder;
    spec.nodes = arguments.nodes;
    spec.basePort = arguments.basePort;
    spec.peerBasePort = peerBasePortFor(arguments.basePort);
    spec.extraArguments = nodeArgumentsForWindow(); // a cluster that exists keeps its own settings
    return std::make_unique<LocalSource>(spec);
}

QSettings layoutSettings()
{
    return {QSettings::IniFormat, QSettings::UserScope, QStringLiteral("ringmaster"),
            QStringLiteral("window")};
}

} // namespace

Windows::Windows(const Arguments& arguments, Theme& theme)
    : m_arguments(arguments)
    , m_theme(theme)
{
    if (!arguments.screenshot)
        rememberTheme(theme, layoutSettings().fileName(), arguments.theme);
}

Windows::~Windows()
{
    for (const QPointer<QWidget>& window : std::as_const(m_others))
        delete window.data();
    closeCluster();
}

// Other windows may keep the process alive, but a closed one must not keep its ssh connections and its job.
bool Windows::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Hide && !event->spontaneous())
        QMetaObject::invokeMethod(this, &Windows::closeCluster, Qt::QueuedConnection);
    return QObject::eventFilter(watched, event);
}

void Windows::closeCluster()
{
    if (m_cluster && !m_arguments.screenshot) {
        QSettings settings = layoutSettings();
        m_cluster->saveLayout(settings);
    }
    m_cluster.reset();
    m_source.reset();
}

MainWindow& Windows::openCluster()
{
    m_source = makeSource(m_arguments);
    if (m_arguments.attach)
        connect(m_source.get(), &ClusterSource::changed, this, &Windows::rememberAttached);
    else
        rememberClusterFolder(m_arguments.folder);
    m_cluster = std::make_unique<MainWindow>(*m_source, m_theme);
    followRequestsOf(*m_cluster);
    if (m_source->isOnServers())
        m_cluster->installEventFilter(this);
    if (!m_arguments.screenshot)
        m_cluster->restoreLayout(layoutSettings());
    m_cluster->show();
    return *m_cluster;
}

void Windows::followRequestsOf(MainWindow& window)
{
    connect(&window, &MainWindow::clustersAsked, this, &Windows::openStartScreen);
    connect(&window, &MainWindow::clusterRebuilt, this, [this, &window](const QString& folder) {
        if (MainWindow* successor = openOnServers(folder, nullptr)) {
            successor->restoreGeometry(window.saveGeometry());
            successor->openPage(QStringLiteral("dashboard"));
        }
    });
    connect(&window, &MainWindow::recordingAsked, this, [this] { openReplay(); });
    connect(&window, &MainWindow::recordingDropped, this,
            [this](const QString& path) { openReplay(ReplaySubject(path)); });
}

MainWindow* Windows::openOnServers(const QString& folder, const std::shared_ptr<ServerShell>& shell)
{
    const Result<ClusterRecord> record = ClusterRecord::read(folder);
    if (!record)
        return nullptr; // its card says why
    const SshSettings ssh{.configFile = record->sshConfig, .ask = askInDialogs(), .tell = tellInDialog()};
    auto* source = new ServerSource(folder, *record, shell ? shell : makeSshShell(ssh), this);
    auto* window = new MainWindow(*source, m_theme);
    m_others.append(window);
    window->setAttribute(Qt::WA_DeleteOnClose);
    connect(window, &QObject::destroyed, source, &QObject::deleteLater);
    followRequestsOf(*window);
    window->show();
    return window;
}

// Once the cluster answers, it is among the recent ones. The addresses of its nodes follow its members.
void Windows::rememberAttached()
{
    const ClusterSnapshot& snapshot = m_source->snapshot();
    if (!snapshot.connected)
        return;
    const AttachedCluster cluster = attachedClusterOf(*m_arguments.attach, snapshot);
    const std::optional<AttachedCluster> before = std::exchange(m_remembered, cluster);
    if (before == cluster)
        return;
    // The user may have forgotten the cluster while its window is open.
    if (!before ||
        std::ranges::count(cluster_memory::attachedClusters(), cluster.url, &AttachedCluster::url) > 0)
        cluster_memory::rememberAttached(cluster);
}

void Windows::openStartScreen(const QString& address)
{
    if (!m_start) {
        m_start = std::make_unique<ClustersWindow>(m_theme);
        connect(m_start.get(), &ClustersWindow::folderAsked, this, [this](const QString& folder) {
            openElsewhere({QStringLiteral("--dir"), folder});
        });
        connect(m_start.get(), &ClustersWindow::serversAsked, this, &Windows::openOnServers);
        connect(m_start.get(), &ClustersWindow::recordingAsked, this, [this] { openReplay(); });
        connect(m_start.get(), &ClustersWindow::urlAsked, this, [this](const QUrl& url) {
            openElsewhere({QStringLiteral("--attach"), url.toString()});
        });
    }
    m_start->show();
    m_start->raise();
    m_start->activateWindow();
    if (!address.isEmpty())
        m_start->editAddress(address);
}

ReplayWindow& Windows::openReplay(const std::optional<ReplaySubject>& subject)
{
    auto* replay = new ReplayWindow(m_theme);
    m_others.append(replay);
    replay->setAttribute(Qt::WA_DeleteOnClose);
    replay->show();
    if (subject)
        replay->open(*subject);
    else
        replay->askForFile();
    return *replay;
}

void Windows::openElsewhere(const QStringList& arguments)
{
    Subprocess window;
    window.setProgram(ownProgramPath());
    window.setArguments(arguments + QStringList{QStringLiteral("--theme"), nameOf(m_theme.mode())});
    if (!window.startDetached())
        std::fprintf(stderr, "ringmaster: another window could not be started.\n");
}

} // namespace ringmaster
