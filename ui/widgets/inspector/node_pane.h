// SPDX-License-Identifier: GPL-3.0-or-later
// The inspector for a node: its state, its share of the ring, and actions.
#pragma once

#include "ui/session/cluster_facts.h"

#include <QWidget>

class QGridLayout;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace ringmaster {

class ElidedLabel;
class FlowLayout;

class NodePane : public QWidget {
    Q_OBJECT
public:
    explicit NodePane(QWidget* parent = nullptr);
    void show(const QString& name, const ClusterFacts& facts);
    // Adds a button for each action, which is visible and enabled like the action.
    void offerActions(const QList<QAction*>& actions);
    // The same for the action that helps a node in trouble. Its button stands below the explanation.
    void offerRemedy(QAction* action);

Q_SIGNALS:
    void logAsked(const QString& name);

private:
    QPushButton* makeButton(QAction* action, const QString& kind);
    void setFact(int row, const QString& name, const QString& value);

    QString m_name;
    QLabel* m_title;
    ElidedLabel* m_state;
    QLabel* m_problem;
    QLabel* m_advice;
    QVBoxLayout* m_remedy;
    QLabel* m_ending; // the last lines of its log, where it has crashed
    QGridLayout* m_facts;
    QPushButton* m_log;
    FlowLayout* m_buttons;
};

} // namespace ringmaster
