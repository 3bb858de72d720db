// SPDX-License-Identifier: GPL-3.0-or-later
// The windows of this process: at most one for a cluster, the start screen, and replays. Other clusters open
// in processes of their own, so that a crash takes one window.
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

private:
    void rememberAttached();
    void openElsewhere(const QStringList& arguments);

    const Arguments& m_arguments;
    Theme& m_theme;
    std::unique_ptr<ClusterSource> m_source;
    std::optional<AttachedCluster> m_remembered; // as it was last saved
    std::unique_ptr<MainWindow> m_cluster;
    std::unique_ptr<ClustersWindow> m_start;
    QList<QPointer<ReplayWindow>> m_replays;
};

} // namespace ringmaster
