// SPDX-License-Identifier: GPL-3.0-or-later
// Shows SiblingClocks on a card. Each sibling's own write has the hue of its node.
#pragma once

#include "ui/session/node_hues.h"
#include "ui/widgets/causality/sibling_clocks.h"

#include <QFrame>

class QTableWidget;

namespace ringmaster {

class Theme;

class ClockTable : public QFrame {
    Q_OBJECT
public:
    // theme: must outlive the table.
    ClockTable(const Theme& theme, QWidget* parent);

    void setClocks(const SiblingClocks& clocks, const NodeHues& hues);
    void setShowsRemarks(bool shows);

private:
    void fill();
    void fillRow(int row);

    const Theme& m_theme;
    SiblingClocks m_clocks;
    NodeHues m_hues;
    bool m_showsRemarks = true;
    QTableWidget* m_table;
};

} // namespace ringmaster
