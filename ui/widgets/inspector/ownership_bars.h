// SPDX-License-Identifier: GPL-3.0-or-later
// A bar for each node's share of the ring, with the node's zone where it has one.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/theme/theme.h"

#include <QWidget>

namespace ringmaster {

struct OwnedShare {
    QString node;
    QString zone; // may be empty
    int hue = 0;
    bool down = false;
    double share = 0; // of all slots, 0 to 1
    friend bool operator==(const OwnedShare&, const OwnedShare&) = default;
};

// Returns the members that own slots, by zone and then by name.
QList<OwnedShare> ownedShares(const ClusterFacts& facts);

class OwnershipBars : public QWidget {
    Q_OBJECT
public:
    static constexpr int rowHeight = 24;

    // theme must outlive the bars.
    explicit OwnershipBars(const Theme& theme, QWidget* parent = nullptr);
    void setShares(const QList<OwnedShare>& shares);

Q_SIGNALS:
    void nodeAsked(const QString& name);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    void paintRow(QPainter& painter, const QRect& box, const OwnedShare& owned) const;

    const Theme& m_theme;
    QList<OwnedShare> m_shares;
    double m_largest = 0; // the share whose bar has the full length
    int m_nameWidth = 0;
};

} // namespace ringmaster
