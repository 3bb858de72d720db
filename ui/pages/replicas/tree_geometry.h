// SPDX-License-Identifier: GPL-3.0-or-later
// The places of two hash trees side by side: a name, the root, and a row of 16 children for each level. Pure.
#pragma once

#include "nodecore/engine/storage/hash_tree.h"

#include <QRectF>

#include <optional>

namespace ringmaster {

class TreeGeometry {
public:
    struct Cell {
        int level = 0;
        int index = 0; // among the 16 children; 0 for the root
    };

    explicit TreeGeometry(QSizeF size);

    QRectF name(size_t side) const;
    QRectF caption(int level) const; // between the trees
    QRectF row(size_t side, int level) const;
    QRectF cell(size_t side, Cell which) const;
    std::optional<Cell> cellAt(QPointF point) const;

private:
    double m_treeWidth;
    double m_step; // from one row to the next
    double m_rowHeight;
};

} // namespace ringmaster
