// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/faults/link_matrix.h"

#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <cmath>

namespace ringmaster {

namespace {

LinkCell cellOf(const FaultWatch& watch, const QString& from, const QString& to)
{
    LinkCell cell;
    cell.trouble = watch.board().link(from, to);
    cell.back = watch.board().link(to, from);
    cell.isPaused = watch.board().isPaused(from) || watch.board().isPaused(to);
    if (const ClientLink* link = watch.link(from, to)) {
        cell.isKnown = true;
        cell.isReachable = link->reachable && !cell.isPaused;
        if (cell.isReachable && link->measurements > 0)
            cell.roundTripMs = link->roundTripMs;
        cell.lastError = link->lastError;
        cell.errorMsAgo = link->errorMsAgo;
    }
    return cell;
}

} // namespace

QString LinkCell::headline() const
{
    if (trouble.isCut)
        return LinkMatrix::tr("Cut");
    if (!isKnown)
        return LinkMatrix::tr("unknown");
    if (!isReachable)
        return LinkMatrix::tr("silent");
    if (!roundTripMs)
        return LinkMatrix::tr("linked");
    return QString::number(*roundTripMs, 'f', *roundTripMs < 100 ? 1 : 0);
}

QString LinkCell::note() const
{
    if (trouble.isCut)
        return {};
    if (isPaused)
        return LinkMatrix::tr("paused");
    QStringList words;
    if (trouble.delayMs > 0)
        words.append(LinkMatrix::tr("+%1 ms").arg(trouble.delayMs));
    if (trouble.loss > 0)
        words.append(LinkMatrix::tr("loses %1 %").arg(QString::number(100 * trouble.loss, 'g', 3)));
    if (words.isEmpty() && back.isCut)
        return LinkMatrix::tr("back: cut");
    if (words.isEmpty() && !back.isNone())
        return LinkMatrix::tr("back: bad");
    return words.join(QStringLiteral(", "));
}

QString LinkCell::errorWords() const
{
    if (lastError.isEmpty())
        return {};
    const QString words = visibleText(lastError);
    return errorMsAgo < 1000 ? LinkMatrix::tr("Last error, just now: %1").arg(words)
                             : LinkMatrix::tr("Last error, %1 ago: %2").arg(durationWords(errorMsAgo), words);
}

double barLength(double roundTripMs)
{
    constexpr double shortest = 0.1;
    return qBound(0.1, std::log10(qMax(shortest, roundTripMs) / shortest) / 3, 1.0);
}

void LinkMatrix::follow(const FaultWatch& watch, const NodeHues& hues)
{
    const QStringList& members = watch.members();
    QList<int> now;
    for (const QString& member : members)
        now.append(hues.hueOf(member));
    QList<LinkCell> cells;
    for (const QString& from : members) {
        for (const QString& to : members)
            cells.append(from == to ? LinkCell() : cellOf(watch, from, to));
    }
    if (members != m_members || now != m_hues) {
        beginResetModel();
        m_members = members;
        m_hues = now;
        m_cells = cells;
        endResetModel();
        return;
    }
    if (cells == m_cells)
        return;
    m_cells = cells;
    Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

const LinkCell* LinkMatrix::cell(const QModelIndex& index) const
{
    if (!index.isValid() || !checkIndex(index) || index.row() == index.column())
        return nullptr;
    return &m_cells.at(index.row() * m_members.size() + index.column());
}

int LinkMatrix::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_members.size());
}

int LinkMatrix::columnCount(const QModelIndex& parent) const
{
    return rowCount(parent);
}

QVariant LinkMatrix::data(const QModelIndex& index, int role) const
{
    const LinkCell* shown = cell(index);
    if (shown == nullptr)
        return {};
    switch (role) {
    case CellRole:
        return QVariant::fromValue(*shown);
    case Qt::DisplayRole:
        return shown->headline();
    case Qt::ToolTipRole:
        return shown->lastError.isEmpty() ? QVariant() : plainToolTip(shown->errorWords());
    case Qt::AccessibleTextRole:
        return tr("%1 to %2: %3 %4")
            .arg(member(index.row()), member(index.column()), shown->headline(), shown->note())
            .trimmed();
    default:
        return {};
    }
}

QVariant LinkMatrix::headerData(int section, Qt::Orientation, int role) const
{
    if (role == Qt::DisplayRole)
        return m_members.value(section);
    if (role == CellRole)
        return m_hues.value(section);
    return {};
}

} // namespace ringmaster
