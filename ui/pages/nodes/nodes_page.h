// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes as a grid of cards. Former members are folded away until the user asks for them.
#pragma once

#include "ui/pages/page.h"

class QLabel;
class QListView;
class QPushButton;

namespace ringmaster {

class NodeListModel;

PageSpec nodesPage();

class NodesPage : public Page {
    Q_OBJECT
public:
    NodesPage(const PageContext& context, QWidget* parent);

    // subject: the name of a node.
    void showSubject(const QString& subject) override;
    QWidget* tools() override { return m_tools; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void buildList();
    void buildTools();
    void showNodes();
    void foldFormerMembers();
    void selectNextInTrouble();

    const PageContext m_context;
    NodeListModel* m_model;
    QListView* m_view;
    QLabel* m_summary;
    QPushButton* m_trouble;
    QPushButton* m_former; // checked: former members are shown
    QWidget* m_tools;
    QPushButton* m_startAll = nullptr;
    QPushButton* m_add = nullptr;
    bool m_isFollowing = false; // the list follows the session, not the user
};

} // namespace ringmaster
