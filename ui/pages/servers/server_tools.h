// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons of the page Servers that begin jobs. Each is also an action, for the menus and the palette.
#pragma once

#include "nodecore/admin/servers/job_request.h"
#include "ui/pages/page.h"

class QHBoxLayout;
class QMenu;

namespace ringmaster {

class ServerTools : public QWidget {
    Q_OBJECT
public:
    // Adds the actions to the page.
    ServerTools(const PageContext& context, Page* page);

    // Adds a control to the left of the buttons.
    void prepend(QWidget* control);

private:
    QAction* addAct(const QString& text, const char* name, const std::function<void()>& run);
    QAction* addJob(const QString& text, const char* name, JobKind kind);
    void addButton(const QString& text, const char* name, const std::function<void()>& run);
    void fillMenu(QMenu& menu);
    void saveAuthority();
    void follow();

    const PageContext m_context;
    Page* m_page;
    QHBoxLayout* m_row;
    QAction* m_startAll = nullptr;
    QAction* m_goBack = nullptr; // null unless the cluster is on servers
    QList<QAction*> m_needAuthority;
};

} // namespace ringmaster
