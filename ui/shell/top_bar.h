// SPDX-License-Identifier: GPL-3.0-or-later
// The bar at the top: the cluster's name, the search field, and buttons to add a node and to change the
// theme.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/session/cluster_mark.h"
#include "ui/theme/theme.h"

#include <QWidget>

class QLineEdit;
class QPushButton;

namespace ringmaster {

class ClusterChip;

class TopBar : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the bar.
    explicit TopBar(Theme& theme, QWidget* parent = nullptr);

    // place: the folder or address of the cluster.
    void setFacts(const ClusterFacts& facts, const ClusterMark& mark, const QString& place);
    // Shows the widget at the right, before the theme button.
    void addBadge(QWidget* badge);
    void focusFind();
    QLineEdit* findField() const { return m_find; }
    // usable: whether the cluster can already be searched and extended.
    void setUsable(bool usable);

Q_SIGNALS:
    void keyAsked(const QString& text);
    void addAsked();
    void clustersAsked();

private:
    ClusterChip* m_chip;
    QLineEdit* m_find;
    QPushButton* m_add;
};

} // namespace ringmaster
