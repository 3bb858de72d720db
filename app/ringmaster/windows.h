// SPDX-License-Identifier: GPL-3.0-or-later
// The windows of this process: one for a cluster, the start screen, and replays. Other clusters open in
// processes of their own, so that a crash takes one window. A cluster that the start screen has just made on
// servers opens in this process, which has logged in to them.
#pragma once

#include "app/ringmaster/arguments.h"
#include "ui/flows/clusters/cluster_memory.h"

#include <QObject>
#include <QPointer>

#include <memory>

namespace ringmaster {

class ClusterSource;
class ClustersWindow;
class MainWindow;
class ReplayWindow;
class ServerShell;

class Windows : public QObject {
    Q_OBJECT
public:
    // Gives the theme the user's last choices, and remembers new ones. A screenshot does neither.
    Windows(const Arguments& arguments, Theme& theme);
    ~Windows() override;

    // The window of the cluster that the arguments name.
    MainWindow& openCluster();
    ClusterSource& source() const { return *m_source; }
    // address: one that does not answer, to be corrected; may be empty.
    void openStartScreen(const QString& address = {});
    // Each replay has a window of its own, which deletes itself when it is closed. Without a subject the
    // window asks for a file.
    ReplayWindow& openReplay(const std::optional<ReplaySubject>& subject = {});

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void closeCluster();
    void rememberAttached();
    void followRequestsOf(MainWindow& window);
    // Returns null if the folder's record cannot be read.
    MainWindow* openOnServers(const QString& folder, const std::shared_ptr<ServerShell>& shell);
    void openElsewhere(const QStringList& arguments);

    const Arguments& m_arguments;
    Theme& m_theme;
    std::unique_ptr<ClusterSource> m_source;
    std::optional<AttachedCluster> m_remembered; // as it was last saved
    std::unique_ptr<MainWindow> m_cluster;
    std::unique_ptr<ClustersWindow> m_start;
    QList<QPointer<QWidget>> m_others; // they delete themselves when they are closed
};

} // namespace ringmaster
