// SPDX-License-Identifier: GPL-3.0-or-later
// The content of the main window: the top bar, the status line, and between them the page area while the
// cluster serves. Before that and while the nodes are stopped it shows the start page, or the page to sign
// in.
#pragma once

#include "ui/pages/page.h"

class QStackedWidget;

namespace ringmaster {

class NodeActs;
class SignInPage;
class StartPage;
class StatusLine;
class TopBar;
class PageArea;

class WindowFrame : public QWidget {
    Q_OBJECT
public:
    // All references must outlive the frame. window: becomes the parent, and gets the cluster's name as its
    // title.
    WindowFrame(Session& session, const Theme& theme, NodeActs& acts, const QList<PageSpec>& pages,
                QWidget* window);
    ~WindowFrame() override;

    TopBar& top() const { return *m_top; }
    StatusLine& status() const { return *m_status; }
    PageArea& area() const { return *m_area; }
    bool showsPageArea() const;

    // Gives the session the cluster's stored mark, which another window may have changed.
    void readMark();
    void changeMark();
    void askForClusters();

Q_SIGNALS:
    void shownChanged(); // see showsPageArea()
    // See MainWindow::clustersAsked().
    void clustersAsked(const QString& address);

private:
    void build();
    void addAccess();
    void connectParts(NodeActs& acts);
    QList<QUrl> nodeUrls() const; // empty for a local cluster
    void showFacts();
    void showPhase();
    bool showSignIn(); // returns false if the user need not sign in
    void showStartPage();
    void showInMiddle(QWidget* part);

    Session& m_session;
    ClusterSource& m_source;
    const Theme& m_theme;
    bool m_everRan = false; // the page area has been shown at least once
    TopBar* m_top;
    StatusLine* m_status;
    QStackedWidget* m_middle;
    PageArea* m_area;
    StartPage* m_start;
    SignInPage* m_signIn = nullptr; // only for a closed cluster
};

} // namespace ringmaster
