// SPDX-License-Identifier: GPL-3.0-or-later
// The list of nodes on the left, and the actions for the selected one. For a cluster that runs elsewhere, the
// panel has no buttons and explains why. Former members are folded away until the user asks for them. If the
// nodes do not fit, each gets one line, and a link leads to those in trouble.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/nodes/node_list_model.h"

#include <QWidget>

class QAction;
class QLabel;
class QListView;
class QPushButton;

namespace ringmaster {

class NodeDelegate;

class NodePanel : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the panel.
    explicit NodePanel(const Theme& theme, QWidget* parent = nullptr);

    void setRows(const QList<NodeRow>& rows, bool managesProcesses);
    // name: empty selects none.
    void select(const QString& name);
    QString selected() const;
    const NodeListModel& model() const { return *m_model; }
    // The actions that the panel offers only in its context menu. Each is enabled while it fits the selected
    // node.
    QList<QAction*> actionsWithoutButton() const { return {m_pause, m_move, m_leave, m_replace, m_remove}; }
    // Enabled while the selected node has a Remedy, and named after it.
    QAction* remedyAction() const { return m_remedy; }

Q_SIGNALS:
    void nodeAsked(const QString& name);
    void stopAsked(const QString& name);
    void killAsked(const QString& name);
    void restartAsked(const QString& name);
    void restartAllAsked();
    void pauseAsked(const QString& name, bool isPaused);
    void logAsked(const QString& name);
    void remedyAsked(const QString& name);
    void addAsked();
    // Changes of the ring; each is planned before anything is done.
    void leaveAsked(const QString& name);
    void moveAsked(const QString& name);
    void removeAsked(const QString& name);
    void replaceAsked(const QString& name);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void buildActions();
    void buildLayout();
    QPushButton* makeButton(QAction* action, const QString& kind);
    void updateActions();
    int foldFormerMembers(); // returns the number of rows that remain
    void arrangeRows();
    void selectNextInTrouble();
    void showMenu(const QPoint& at);

    NodeListModel* m_model;
    QListView* m_view;
    NodeDelegate* m_delegate;
    QPushButton* m_trouble;
    QPushButton* m_former; // checked: former members are shown
    QPushButton* m_remedyButton;
    QWidget* m_buttons;
    QLabel* m_elsewhere;
    QAction* m_stop;
    QAction* m_kill;
    QAction* m_restart;
    QAction* m_restartAll;
    QAction* m_pause; // or resume
    QAction* m_log;
    QAction* m_add;
    QAction* m_remedy;
    QAction* m_leave;
    QAction* m_move;
    QAction* m_remove;
    QAction* m_replace;
    bool m_manages = true;
    bool m_selecting = false;
};

} // namespace ringmaster
