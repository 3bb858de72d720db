// SPDX-License-Identifier: GPL-3.0-or-later
// Everything that the user can do to a node: when it is possible, what the user is asked first, and the act
// itself. Menus, buttons, shortcuts, the command palette and the pages all go through this object.
#pragma once

#include "nodecore/admin/servers/job_request.h"
#include "ui/pages/page.h"
#include "ui/shell/command_palette.h"

class QAction;
class QMenu;

namespace ringmaster {

class NodeActs : public QObject {
    Q_OBJECT
public:
    // session and theme: must outlive the object. window: its parent, and that of its dialogs.
    NodeActs(Session& session, const Theme& theme, QWidget* window);

    // These act on the selected node. An action that the cluster or the node's state does not allow is
    // disabled or hidden.
    QList<QAction*> actions() const;
    QList<QAction*>
    buttonActions() const; // without the remedy and the log, which the inspector places itself
    QAction* remedyAction() const { return m_remedy; }
    // These act on all nodes.
    QList<QAction*> clusterActions() const { return {m_startAll, m_restartAll}; }

    void fillMenu(QMenu& menu) const;
    // Selects the node, and opens its menu at this point of the screen.
    void showMenu(const QString& node, QPoint at);
    // Returns an entry such as "Kill n2" for each act that is possible, on any node.
    QList<PaletteEntry> paletteEntries() const;
    // Before a node goes down, asks as interrupt() does, and on servers also if requests would then fail.
    void command(NodeAct act, const QString& node);
    void applyRemedy(const QString& node);
    void startAll();
    void restartAll();
    // Calls run at once, or for a production cluster after the user has typed its name. what: "Kill n2".
    void interrupt(const QString& what, const std::function<void()>& run);

Q_SIGNALS:
    void pageAsked(const QString& page, const QString& subject);
    void jobAsked(const ringmaster::JobRequest& request);
    void refused(const QString& message);

private:
    enum class Group { Process, Network, Ring, Other };
    struct Act {
        const char* name;
        Group group;
        QString keys;
        std::function<bool(const NodeRow&)> isPossible;
        // Returns the text of the action, and the same with "%1" for the node's name.
        std::function<std::pair<QString, QString>(const NodeRow&)> words;
        std::function<void(const QString& node)> run;
        QAction* action = nullptr;
    };

    QAction* add(Act act);
    void addProcessActs();
    void addRingActs();
    void addJobActs();
    void addOtherActs();
    void update();
    bool canIsolate(const NodeRow& row) const;
    QStringList stoppedNodes() const;

    Session& m_session;
    QWidget* m_window;
    QList<Act> m_acts;
    QAction* m_remedy = nullptr;
    QAction* m_startAll;
    QAction* m_restartAll;
};

} // namespace ringmaster
