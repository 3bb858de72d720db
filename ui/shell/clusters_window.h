// SPDX-License-Identifier: GPL-3.0-or-later
// The start screen: the clusters that are known here with their state, and forms to create one, to attach to
// one, and to make one on servers. Each cluster opens in a window of its own.
#pragma once

#include "nodecore/admin/servers/server_shell.h"
#include "ui/flows/clusters/cluster_card.h"
#include "ui/flows/clusters/cluster_finder.h"
#include "ui/theme/theme.h"

#include <QMainWindow>

#include <map>

class QGridLayout;
class QLabel;
class QScrollArea;

namespace ringmaster {

class AttachForm;
class NewClusterForm;
class ServersForm;

class ClustersWindow : public QMainWindow {
    Q_OBJECT
public:
    // theme: must outlive the window.
    explicit ClustersWindow(Theme& theme, QWidget* parent = nullptr);
    ~ClustersWindow() override;

    // Puts an address that does not answer into the form to attach, so that it can be corrected.
    void editAddress(const QString& address);
    const ClusterFinder& finder() const { return m_finder; }

Q_SIGNALS:
    // Open a window for the cluster in this folder; its nodes start with it.
    void folderAsked(const QString& folder);
    // Open a window for the cluster on servers in this folder, with a shell that has logged in to them.
    void serversAsked(const QString& folder, const std::shared_ptr<ringmaster::ServerShell>& shell);
    // Open a window for the running cluster of this node.
    void urlAsked(const QUrl& url);
    // Open the window that replays recordings.
    void recordingAsked();

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeTop();
    QWidget* makeBody();
    QWidget* makeClusters();
    QWidget* makeForms();
    void showClusters();
    void arrange();
    void carryOut(ClusterAct act, const KnownCluster& cluster);
    void forgetLaunch(const QString& folder, const JobRequest& adoption);
    void forget(const KnownCluster& cluster);
    void mark(const KnownCluster& cluster);
    void stop(const KnownCluster& cluster);
    void stopNow(const QString& folder);

    Theme& m_theme;
    ClusterFinder m_finder;
    std::map<QString, ClusterCard*> m_cards; // by place
    bool m_hasFocused = false;               // what a person most likely wants
    QScrollArea* m_scroll = nullptr;
    QLabel* m_words = nullptr;
    QLabel* m_forgotten = nullptr; // what has become of the token of a forgotten cluster
    QGridLayout* m_grid = nullptr;
    NewClusterForm* m_new = nullptr;
    AttachForm* m_attach = nullptr;
    ServersForm* m_servers = nullptr;
};

} // namespace ringmaster
