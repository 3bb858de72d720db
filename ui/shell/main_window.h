// SPDX-License-Identifier: GPL-3.0-or-later
// The window. Arranges the parts and pages, which follow the Session on their own. Shows the pages while the
// cluster serves, and the start page before that and while the nodes are stopped.
#pragma once

#include "ui/session/session.h"
#include "ui/shell/all_pages.h"
#include "ui/shell/command_palette.h"

#include <QMainWindow>
#include <QPointer>

#include <functional>

class QMenu;
class QSettings;
class QSplitter;
class QStackedWidget;

namespace ringmaster {

class FormsPanel;
class InspectorPanel;
class LocalSource;
class NodeActs;
class PageDeck;
class SignInPage;
class StartPage;
class StatusLine;
class TopBar;
enum class Leaving;
struct LooseEnds;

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

    // The layout is the window's size and position, its page, and the widths of the right column and of
    // the tables' columns. Restoring keeps the window on the present screens and ignores missing or damaged
    // entries.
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
    void resizeEvent(QResizeEvent* event) override;

private:
    // The parts are all that the window shows: pages, menus and dialogs.
    void makeParts();
    void deleteParts();
    void build();
    void fitColumn();
    QWidget* buildBody();
    void addPages(const QList<PageSpec>& pages);
    void addAccess();
    void openTrial();
    void takeDrops();
    bool showSignIn(); // returns false if the user need not sign in
    void connectParts();
    void connectForms();
    void followWrites();
    void followJobs();
    void openJob(const JobRequest& request);
    void addPalette();
    // Like openPage(), and moves the keyboard focus to the page, so that its keys work at once.
    void enterPage(const QString& id, const QString& subject = {});

    void addMenus();
    void fillViewMenu(QMenu& menu);
    void fillClusterMenu(QMenu& menu);
    void fillNodeMenu(QMenu& menu);
    QAction* act(QMenu& menu, const QString& text, const QString& keys, const std::function<void()>& run);
    QList<QAction*> commands() const; // of the window and of the current page
    QList<PaletteEntry> paletteEntries();
    void showKeys();

    void showForms(); // opens the first page if the current one has no right column
    void writeKey(const Key& key);
    void showKey(const Key& key);
    void showSelection();
    void setUsable(bool isUsable);
    void showFacts();
    void showPhase();
    void showStartPage();
    void findKey(const QString& text);
    QList<QUrl> nodeUrls() const; // empty for a local cluster
    void readMark();
    void showName();
    void changeMark();
    void askForClusters();
    void addReset(QMenu& menu);
    bool mayReset(); // says why not
    void resetCluster(LocalSource& source);
    bool mayLeaveCluster(); // otherwise asks, and closes the window later
    void checkFaultsAndAsk();
    void askToLeave();
    void leave(Leaving leaving);
    void closeNow();
    LooseEnds looseEnds() const;

    ClusterSource& m_source;
    Theme& m_theme;
    const QList<PageSpec> m_pages;
    Session m_session;
    bool m_everRan = false; // the pages have been shown at least once
    bool m_mayClose = false;
    bool m_isCheckingFaults = false; // before closing
    QPointer<MainWindow> m_trial;    // of a TrialSource; ends with this window at the latest

    TopBar* m_top = nullptr;
    CommandPalette* m_palette = nullptr;
    NodeActs* m_acts = nullptr;
    QAction* m_find = nullptr;
    QList<QAction*> m_pageActions;     // enabled while the pages are shown
    QStackedWidget* m_whole = nullptr; // the start page, or m_body
    StartPage* m_start = nullptr;
    SignInPage* m_signIn = nullptr; // only for a closed cluster
    QWidget* m_body = nullptr;
    PageDeck* m_deck = nullptr;
    QSplitter* m_across = nullptr; // pages at the left, forms and inspector at the right
    int m_columnWidth = 0;         // as the user has dragged it; 0: by the window's width
    InspectorPanel* m_inspector = nullptr;
    FormsPanel* m_forms = nullptr;
    Selection m_selection; // that the parts were last told of
    StatusLine* m_status = nullptr;
};

} // namespace ringmaster
