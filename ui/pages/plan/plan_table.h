// SPDX-License-Identifier: GPL-3.0-or-later
// A small table of names and figures, as high as its rows. It scrolls only beyond mostVisibleRows.
#pragma once

#include "ui/theme/glyphs.h"
#include "ui/theme/theme.h"

#include <QTableView>

namespace ringmaster {

struct PlanCell {
    QString text{};
    int hue = -1; // of the node's sign before the text; -1: no sign
    NodeSign sign = NodeSign::Solid;
    friend bool operator==(const PlanCell&, const PlanCell&) = default;
};

struct PlanFigures {
    QStringList headings;
    QList<QList<PlanCell>> rows; // each with one cell for each heading
    int textColumns = 1;         // the first columns are left-aligned, the others right-aligned
    bool hasTotal = false;       // the last row is a sum
    friend bool operator==(const PlanFigures&, const PlanFigures&) = default;
};

class PlanTableModel;

class PlanTable : public QTableView {
    Q_OBJECT
public:
    static constexpr int mostVisibleRows = 10;

    // theme must outlive the table.
    PlanTable(const Theme& theme, QWidget* parent);

    // Hides the table if there are no rows.
    void setFigures(const PlanFigures& figures);

protected:
    void updateGeometries() override;

private:
    PlanTableModel* m_model;
};

} // namespace ringmaster
