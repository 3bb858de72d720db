// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/replicas/tree_geometry.h"

namespace ringmaster {

namespace {

constexpr double treeMargin = 2; // for the frame of the cursor
constexpr double nameHeight = 24;
constexpr double captionWidth = 76;
constexpr double rowShare = 0.68; // of a step; the rest is for the lines between the rows
constexpr double cellGap = 2;

} // namespace

TreeGeometry::TreeGeometry(QSizeF size)
    : m_treeWidth((size.width() - captionWidth) / 2 - treeMargin)
    , m_step((size.height() - nameHeight - treeMargin) / (HashTree::leafLevel + rowShare))
    , m_rowHeight(m_step * rowShare)
{}

QRectF TreeGeometry::name(size_t side) const
{
    return {treeMargin + static_cast<double>(side) * (m_treeWidth + captionWidth), 0, m_treeWidth,
            nameHeight - 4};
}

QRectF TreeGeometry::caption(int level) const
{
    return {treeMargin + m_treeWidth, row(0, level).top(), captionWidth, m_rowHeight};
}

QRectF TreeGeometry::row(size_t side, int level) const
{
    return {name(side).left(), nameHeight + level * m_step, m_treeWidth, m_rowHeight};
}

QRectF TreeGeometry::cell(size_t side, Cell which) const
{
    const QRectF whole = row(side, which.level);
    if (which.level == 0)
        return whole.adjusted(whole.width() / 5, 0, -whole.width() / 5, 0);
    const double step = (whole.width() + cellGap) / HashTree::fanOut;
    return {whole.left() + which.index * step, whole.top(), step - cellGap, whole.height()};
}

std::optional<TreeGeometry::Cell> TreeGeometry::cellAt(QPointF point) const
{
    for (int level = 0; level <= HashTree::leafLevel; ++level) {
        for (int index = 0; index < (level == 0 ? 1 : HashTree::fanOut); ++index) {
            if (cell(0, {level, index}).contains(point) || cell(1, {level, index}).contains(point))
                return Cell{level, index};
        }
    }
    return std::nullopt;
}

} // namespace ringmaster
