// SPDX-License-Identifier: GPL-3.0-or-later
// The window. Arranges the parts and pages, which follow the Session on their own. Shows the pages while the
// cluster serves, and the start page before that and while the nodes are stopped.
#pragma once

#include "ui/session/session.h"
#include "ui/shell/all_pages.h"
#include "ui/shell/command_palette.h"

#include <QMainWindow>

#include <functional>

class QSettings;
class QSplitter;
class QStackedWidget;

namespace ringmaster {

class DataDock;
class InspectorPanel;
class NodePanel;
class PageList;
class SignInPage;
class StartPage;
class StatusLine;
class TopBar;

class MainWindow : public QMainWindow {
    Q_OBJECT
public:
    // source and theme: must outlive the window. Starts the source.
    MainWindow(ClusterSource& source, Theme& theme, const QList<PageSpec>& pages = allPages(),
               QWidget* parent = nullptr);
    ~MainWindow() override;

    Session& session() { return m_session; }
    bool hasPage(const QString& id) const { return m_places.contains(id); }
    // Does nothing if the window has no such page. subject: see Page::showSubject(); may be empty.
    void openPage(const QString& id, const QString& subject = {});

    // The layout is the window's size and position, its page, the open forms, and the widths of the inspector
    // and of columns. Restoring keeps the window on the present screens and ignores missing or damaged
    // entries.
    void saveLayout(QSettings& settings) const;
    void restoreLayout(const QSettings& settings);

Q_SIGNALS:
    // The user wants to see the other clusters. address: one that does not answer and should be corrected;
    // may be empty.
    void clustersAsked(const QString& address);
    // The user wants to replay a recording.
    void recordingAsked();

protected:
    void changeEvent(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;

private:
    void build();
    QWidget* buildLeft();
    QWidget* buildMiddle();
    void addPages(const QList<PageSpec>& pages);
    void addAccess();
    bool showSignIn(); // returns false if the user need not sign in
    void connectParts();
    void connectNodes();
    void connectProcesses();
    void addShortcuts();
    // Like openPage(), and moves the keyboard focus to the page, so that its keys work at once.
    void enterPage(const QString& id, const QString& subject = {});
    void act(const QString& text, const QString& keys, const std::function<void()>& run);
    QList<QAction*> allActions() const; // that can be used now, by key or name
    QList<PaletteEntry> entriesFor(const QString& typed);
    void showKeys();

    void showForms(bool open);
    void writeKey(const Key& key);
    void showFacts();
    void showPhase();
    void showStartPage();
    void findKey(const QString& text);
    // Adds a change to the draft of the page Plan, and opens that page. change: see PlanPage::showSubject().
    void planChange(const QString& change);
    void addNode();
    void applyRemedy(const QString& name);
    // Calls run at once, or for a production cluster after the user has typed its name. what: "Kill n2".
    void interruptNodes(const QString& what, const std::function<void()>& run);
    void readMark();
    void showName();
    void changeMark();
    void askForClusters();
    void leaveNodes();
    void stopNodes();
    void closeNow();

    ClusterSource& m_source;
    Theme& m_theme;
    Session m_session;
    bool m_everRan = false; // the pages have been shown at least once
    bool m_mayClose = false;

    TopBar* m_top = nullptr;
    PageList* m_pageList = nullptr;
    NodePanel* m_nodes = nullptr;
    QStackedWidget* m_whole = nullptr; // the start page, or everything else
    StartPage* m_start = nullptr;
    SignInPage* m_signIn = nullptr; // only for a closed cluster
    QStackedWidget* m_pages = nullptr;
    struct Place {
        Page* page = nullptr;
        PageWidth width = PageWidth::BesideInspector;
        bool formsOpen = false; // the user's last choice on this page
    };
    QHash<QString, Place> m_places; // by the page's id
    QString m_page;                 // id of the current page
    QSplitter* m_across = nullptr;  // pages at the left, inspector at the right
    QSplitter* m_down = nullptr;    // pages above, forms below
    QList<int> m_heights;           // sizes of m_down while the forms are open
    InspectorPanel* m_inspector = nullptr;
    DataDock* m_dock = nullptr;
    StatusLine* m_status = nullptr;
};

} // namespace ringmaster
