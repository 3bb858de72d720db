// SPDX-License-Identifier: GPL-3.0-or-later
// The button at the top right: which cluster the window shows, in its colour. A click leads to the other
// clusters.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/session/cluster_mark.h"
#include "ui/theme/theme.h"

#include <QPushButton>

class QLabel;

namespace ringmaster {

class ClusterChip : public QPushButton {
    Q_OBJECT
public:
    // theme: must outlive the chip.
    explicit ClusterChip(const Theme& theme, QWidget* parent = nullptr);

    // place: the folder or address of the cluster.
    void setFacts(const ClusterFacts& facts, const ClusterMark& mark, const QString& place);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Theme& m_theme;
    int m_hue = 0;
    QLabel* m_name;
    QLabel* m_production;
    QLabel* m_numbers;
};

} // namespace ringmaster
