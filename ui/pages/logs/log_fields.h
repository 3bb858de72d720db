// SPDX-License-Identifier: GPL-3.0-or-later
// The fields above the log: search, level and node.
#pragma once

#include "ui/flows/logs/log_model.h"

#include <QSet>
#include <QWidget>

class QAction;
class QLineEdit;
class QPushButton;

namespace ringmaster {

class LogFields : public QWidget {
    Q_OBJECT
public:
    explicit LogFields(QWidget* parent);

    LogFilter filter() const;
    QString searched() const;
    void addNode(const QString& name);
    bool hasNode(const QString& name) const;
    void setNode(const QString& name); // empty: all nodes
    // Go to the search and to its results, by key and by name.
    const QList<QAction*>& searchActions() const { return m_actions; }

Q_SIGNALS:
    void changed(); // the filter or the searched text
    void nextAsked(ringmaster::LogModel::Direction direction);

private:
    void addSearch();
    void addArrow(const QString& sign, const QString& text, const QString& keys,
                  LogModel::Direction direction);
    void addLevels();
    void addNodes();

    QSet<QString> m_nodes; // those in the menu
    QString m_chosenNode;
    Severity m_least = Severity::Debug;
    QLineEdit* m_find;
    QPushButton* m_only; // hides the lines without the searched text
    QPushButton* m_node;
    QList<QAction*> m_actions;
};

} // namespace ringmaster
