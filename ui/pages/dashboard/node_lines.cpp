// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/node_lines.h"

#include "ui/pages/dashboard/charts/chart_spec.h"
#include "ui/session/words.h"
#include "ui/theme/row_painting.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ringmaster {

namespace {

constexpr int lineMarkSize = 10;

QString msWords(double ms)
{
    if (std::isnan(ms))
        return QStringLiteral("–");
    return ms < 10 ? QString::number(ms, 'f', 1) : grouped(std::llround(ms));
}

SortValue sortValueOfLine(const NodeLine& line, int column)
{
    if (column == NodeLineModel::Name)
        return line.name;
    if (!line.now)
        return {};
    switch (column) {
    case NodeLineModel::Requests:
        return line.now->requests;
    case NodeLineModel::ReadP99:
        return line.now->readP99;
    case NodeLineModel::WriteP99:
        return line.now->writeP99;
    default:
        return line.now->disk;
    }
}

} // namespace

QList<NodeLine> nodeLines(const ClusterFacts& facts, const FigureHistory& history)
{
    const FigureFrame last = history.frames().empty() ? FigureFrame() : history.frames().back();
    QList<NodeLine> lines{{{}, 0, NodeSign::Solid, pointOf(last, {})}};
    for (const NodeRow& node : facts.nodes) {
        if (!node.inRing)
            continue;
        const MemberSnapshot* member = facts.member(node.name);
        const auto hasFigures = [&](const FigureFrame& frame) { return frame.nodes.contains(node.name); };
        const bool isAway = !hasFigures(last) && (member == nullptr || !member->reachable ||
                                                  std::ranges::any_of(history.frames(), hasFigures));
        lines.append({node.name, node.hue, signOf(node.state), pointOf(last, node.name), isAway});
    }
    lines.first().isAway = lines.size() > 1 && std::ranges::all_of(lines.sliced(1), &NodeLine::isAway);
    return lines;
}

void NodeLineModel::setLines(QList<NodeLine> lines, ColumnOrder order)
{
    lines = lines.mid(0, 1) + order.sorted(lines.mid(1), sortValueOfLine);
    if (lines.size() == m_lines.size()) {
        m_lines = lines;
        if (!m_lines.isEmpty())
            Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
        return;
    }
    beginResetModel();
    m_lines = lines;
    endResetModel();
}

int NodeLineModel::rowOf(const QString& name) const
{
    const auto found =
        std::find_if(m_lines.begin(), m_lines.end(), [&](const NodeLine& line) { return line.name == name; });
    return found == m_lines.end() ? -1 : static_cast<int>(found - m_lines.begin());
}

int NodeLineModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_lines.size());
}

int NodeLineModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant NodeLineModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid | CheckIndexOption::ParentIsInvalid))
        return {};
    const NodeLine& line = m_lines.at(index.row());
    if (role == LineRole)
        return QVariant::fromValue(line);
    if (role != Qt::DisplayRole && role != Qt::AccessibleTextRole)
        return {};
    if (index.column() == Name)
        return line.name.isEmpty() ? tr("All nodes") : line.name;
    if (!line.now)
        return index.column() == Requests ? (line.isAway ? tr("away") : QStringLiteral("–")) : QString();
    switch (index.column()) {
    case Requests:
        return rateWords(line.now->reads + line.now->writes);
    case ReadP99:
        return msWords(line.now->readP99);
    case WriteP99:
        return msWords(line.now->writeP99);
    default:
        return line.name.isEmpty() ? QString() : volumeWords(line.now->disk);
    }
}

QVariant NodeLineModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return QVariant::fromValue(
            Qt::Alignment((section == Name ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter));
    const QStringList names{tr("Node"), tr("per s"), tr("read ms"), tr("write ms"), tr("disk")};
    const QStringList explained{{},
                                tr("Requests a second"),
                                tr("Read latency: 1 in 100 is slower"),
                                tr("Write latency: 1 in 100 is slower"),
                                tr("Size of the node's files")};
    return role == Qt::DisplayRole   ? names.value(section)
           : role == Qt::ToolTipRole ? explained.value(section)
                                     : QVariant();
}

void NodeLineDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                             const QModelIndex& index) const
{
    const auto line = index.data(NodeLineModel::LineRole).value<NodeLine>();
    const Palette& palette = m_theme.palette();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    paintRowGround(*painter, option, palette);
    QRect box = option.rect.adjusted(4, 0, -6, 0);
    const bool isName = index.column() == NodeLineModel::Name;
    if (isName && !line.name.isEmpty()) {
        const QRectF mark(box.left(), box.center().y() - lineMarkSize / 2 + 0.5, lineMarkSize, lineMarkSize);
        drawNodeSign(*painter, mark, palette, line.hue, line.sign, palette.panel);
        box.setLeft(box.left() + lineMarkSize + 6);
    }
    painter->setFont(m_theme.font(isName ? FontRole::Strong : FontRole::Secondary));
    painter->setPen(line.now ? palette.text : palette.secondary);
    paintCut(*painter, box, isName ? Qt::AlignLeft : Qt::AlignRight, index.data().toString());
    paintRowFocus(*painter, option, palette);
    painter->restore();
}

} // namespace ringmaster
