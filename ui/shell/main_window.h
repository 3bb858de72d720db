// SPDX-License-Identifier: GPL-3.0-or-later
// The window of one cluster. Owns the session and the parts that follow it, and handles what ends or replaces
// the cluster: a reset, and the jobs that rebuild or destroy it.
#pragma once

#include "ui/session/session.h"
#include "ui/shell/all_pages.h"

#include <QMainWindow>
#include <QPointer>

class QSettings;

namespace ringmaster {

class LocalSource;
class NodeActs;
class WindowClosing;
class WindowCommands;
class WindowFrame;

class MainWindow : public QMainWindow {
    Q_OBJECT
public:
    // source and theme: must outlive the window. Starts the source.
    MainWindow(ClusterSource& source, Theme& theme, const QList<PageSpec>& pages = allPages(),
               QWidget* parent = nullptr);
    ~MainWindow() override;

    Session& session() { return m_session; }
    bool hasPage(const QString& id) const;
    // Does nothing if the window has no such page. subject: see Page::showSubject(); may be empty.
    void openPage(const QString& id, const QString& subject = {});

    // See window_layout.h.
    void saveLayout(QSettings& settings) const;
    void restoreLayout(const QSettings& settings);

Q_SIGNALS:
    // The user wants to see the other clusters. address: one that does not answer and should be corrected;
    // may be empty.
    void clustersAsked(const QString& address);
    // The folder holds a new cluster, which needs a new window.
    void clusterRebuilt(const QString& folder);
    // The user wants to replay a recording.
    void recordingAsked();
    void recordingDropped(const QString& path);

protected:
    void changeEvent(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;

private:
    // The parts are all that the window shows: pages, menus and dialogs.
    void makeParts();
    void deleteParts();
    void takeDrops();
    void followWrites();
    void followJobs();
    void openTrial();
    void askToReset();
    bool mayReset(); // says why not
    void resetCluster(LocalSource& source);

    ClusterSource& m_source;
    Theme& m_theme;
    const QList<PageSpec> m_pages;
    Session m_session;
    QPointer<MainWindow> m_trial; // of a TrialSource; ends with this window at the latest
    NodeActs* m_acts = nullptr;
    WindowFrame* m_frame = nullptr;
    WindowCommands* m_commands = nullptr;
    WindowClosing* m_closing = nullptr;
};

} // namespace ringmaster
