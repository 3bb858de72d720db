// SPDX-License-Identifier: GPL-3.0-or-later
// One cluster on the start screen: its colour, its state in words, and what can be done with it now.
#pragma once

#include "ui/flows/clusters/known_cluster.h"
#include "ui/theme/theme.h"

#include <QFrame>

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace ringmaster {

class ElidedLabel;

enum class ClusterAct {
    Open,          // also starts it, if it is a stopped local one
    Stop,          // all its nodes
    Mark,          // change name, colour and production mark
    TakeOver,      // manage the nodes that an earlier release has launched over ssh
    ChangeAddress, // attach to another address instead
    Forget,        // remove it from the list
};

class ClusterCard : public QFrame {
    Q_OBJECT
public:
    // theme: must outlive the card.
    explicit ClusterCard(const Theme& theme, QWidget* parent = nullptr);

    void setCluster(const KnownCluster& cluster);
    const KnownCluster& cluster() const { return m_cluster; }

Q_SIGNALS:
    void acted(ringmaster::ClusterAct act);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QPushButton* addButton(QHBoxLayout* row, const QString& name, const QString& kind, ClusterAct act);

    const Theme& m_theme;
    KnownCluster m_cluster;
    QLabel* m_name;
    QLabel* m_production;
    ElidedLabel* m_where;
    QLabel* m_headline;
    QLabel* m_detail;
    QPushButton* m_open;
    QPushButton* m_stop;
    QPushButton* m_takeOver;
    QPushButton* m_change;
    QPushButton* m_forget;
};

} // namespace ringmaster
