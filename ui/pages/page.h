// SPDX-License-Identifier: GPL-3.0-or-later
// The pages of the window, and the services that the window offers them.
//
// Each page has a folder of its own below this one. Its header declares a function that returns its PageSpec,
// and ui/shell/all_pages.cpp lists this function; the window does the rest.
#pragma once

#include "ui/session/session.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/theme.h"

#include <QAction>
#include <QKeySequence>
#include <QWidget>

#include <functional>

namespace ringmaster {

struct JobRequest;

// The text on a page's tab and on its section; usually a number, because there is room for little more.
struct PageBadge {
    QString text;                 // empty: no badge
    Health health = Health::Good; // Warning and Bad stand out
    friend bool operator==(const PageBadge&, const PageBadge&) = default;
};

// The command palette finds the actions and buttons of all pages by itself. An action that the constructor
// adds to the page with the property "clusterMenu" is also in the menu Cluster, and works on every page.
class Page : public QWidget {
    Q_OBJECT
public:
    using QWidget::QWidget;

    const PageBadge& badge() const { return m_badge; }

    // Called when another part of the window opens this page to show something. subject: defined by the page,
    // for example a node or a trace; never empty.
    virtual void showSubject(const QString& subject) { Q_UNUSED(subject); }

    // Called when the page is opened by the id of one of its parts, before showSubject().
    virtual void showPart(const QString& id) { Q_UNUSED(id); }

    // The page's buttons for the row of tabs, where the window shows them at the right; may be null.
    virtual QWidget* tools() { return nullptr; }

    // Called before the window closes, while its nodes still run; the pages are asked in the order of
    // their list. Returns false to keep it open: the page then cleans up or asks the user what to do, and
    // calls proceed later, unless the user cancels. The window then asks the next page. Typed input
    // needs no code here: give its editor a DraftGuard.
    virtual bool mayClose(const std::function<void()>& proceed)
    {
        Q_UNUSED(proceed);
        return true;
    }

Q_SIGNALS:
    void badgeChanged();

protected:
    void setBadge(const PageBadge& badge)
    {
        if (badge == m_badge)
            return;
        m_badge = badge;
        Q_EMIT badgeChanged();
    }

    // Adds an action whose keys work only within the page, so that a form may use the same keys.
    QAction* addPageAct(const QString& text, const QKeySequence& keys, const std::function<void()>& act)
    {
        auto* action = new QAction(text, this);
        action->setShortcut(keys);
        action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
        connect(action, &QAction::triggered, this, act);
        addAction(action);
        return action;
    }

private:
    PageBadge m_badge;
};

// All members outlive the page. When a page is created, it reads the present facts and selection; later it
// follows the session's signals.
struct PageContext {
    const Theme& theme;
    // The facts about the cluster, and the selection. Its source() makes reads and writes (port()), all other
    // requests (client()) and actions on nodes, and reports the cluster's events.
    Session& session;
    // Opens the page with this id. subject: what the page should show; may be empty.
    std::function<void(const QString& page, const QString& subject)> openPage;
    // Opens the Write form with this key.
    std::function<void(const Key& key)> writeKey;
    // Shows a sentence in the status line for a few seconds.
    std::function<void(const QString& message)> say;
    // The window asks the user first where that is needed.
    std::function<void(NodeAct act, const QString& node)> commandNode;
    // Selects the node, and opens the menu of all its acts at this point of the screen.
    std::function<void(const QString& node, QPoint at)> showNodeMenu;
    // Opens the dialog of a job, with the request's values in its fields.
    std::function<void(const JobRequest& request)> askJob = {};
    // Lets the acting client read the typed or selected key, or opens its Write form with that key.
    std::function<void(bool reads)> useSelectedKey = {};
    std::function<void(const QString& node)> applyRemedy = {};
    std::function<void()> startAll = {};
    std::function<void()> restartAll = {};
};

enum class PageWidth {
    BesideInspector, // the column on the right has the forms, and shows the selection
    Whole,           // the page also uses that column
};

enum class PageSection { Cluster, Data, Activity, Health, Admin, Learn };

// A part of a page that can be opened like a page, and has no tab.
struct PagePart {
    QString id;
    QString name;
    QKeySequence shortcut;
};

// For PageSpec::make.
template <class T>
Page* makePage(const PageContext& context, QWidget* parent)
{
    return new T(context, parent);
}

struct PageSpec {
    QString id;   // used to open the page; never displayed
    QString name; // displayed on its tab
    QKeySequence shortcut;
    PageWidth width = PageWidth::BesideInspector;
    std::function<Page*(const PageContext& context, QWidget* parent)> make;
    QList<PagePart> parts = {};
    // The id of an earlier page. This page then opens in the right column of that page, and has a button
    // among its tools instead of a tab.
    QString beside = {};
    PageSection section = PageSection::Cluster; // set by the list of all pages
};

} // namespace ringmaster
