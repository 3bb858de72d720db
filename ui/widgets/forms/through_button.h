// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the node through which the forms send their requests, and offers the others in a menu. In a split the
// menu groups the nodes by their side.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/theme/theme.h"

#include <QPushButton>

class QMenu;

namespace ringmaster {

class ThroughButton : public QPushButton {
    Q_OBJECT
public:
    // theme: must outlive the button.
    ThroughButton(const Theme& theme, QWidget* parent);

    // node: empty for any node.
    void setChoice(const QString& node, const ClusterFacts& facts);

    // Lets the menu also choose who acts. names: of the clients that are present.
    void setClients(const QStringList& names, const QString& acting);
    // A brief button names only a chosen node.
    void setBrief(bool isBrief);

Q_SIGNALS:
    void nodeAsked(const QString& node);
    void clientAsked(qsizetype client); // may be the second one while it is absent
    void secondClientDismissed();

private:
    void showText();
    void showChoices();
    void addClients(QMenu& menu);
    void addChoice(QMenu& menu, const QString& node, const QString& text);

    const Theme& m_theme;
    bool m_isBrief = false;
    QString m_node;
    QStringList m_clients;
    QString m_acting;
    QList<NodeRow> m_rows;
    QList<ClusterSide> m_sides;
};

} // namespace ringmaster
