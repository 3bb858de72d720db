// SPDX-License-Identifier: GPL-3.0-or-later
// The bar at the top: the menus, the find field and the cluster's name.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/session/cluster_mark.h"
#include "ui/theme/theme.h"

#include <QWidget>

class QHBoxLayout;
class QLineEdit;
class QMenuBar;

namespace ringmaster {

class ClusterChip;

class TopBar : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the bar.
    explicit TopBar(const Theme& theme, QWidget* parent = nullptr);

    // place: the folder or address of the cluster.
    void setFacts(const ClusterFacts& facts, const ClusterMark& mark, const QString& place);
    // Shows the widget at the right, before the cluster's name.
    void addBadge(QWidget* badge);
    QMenuBar* menus() const { return m_menus; }
    QLineEdit* findField() const { return m_find; }

Q_SIGNALS:
    void clustersAsked();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void buildFindField();

    QMenuBar* m_menus;
    QLineEdit* m_find;
    ClusterChip* m_chip;
    QHBoxLayout* m_right;
};

} // namespace ringmaster
