// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/requests/request_table.h"

#include "ui/session/words.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/row_painting.h"

#include <QDateTime>
#include <QPainter>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int requestCellMargin = 8;
constexpr int throughSignSize = 11;

QString kindWords(RequestTrace::Kind kind)
{
    switch (kind) {
    case RequestTrace::Kind::Get:
        return QStringLiteral("GET");
    case RequestTrace::Kind::Put:
        return QStringLiteral("PUT");
    case RequestTrace::Kind::Delete:
        break;
    }
    return QStringLiteral("DELETE");
}

QString outcomeWords(const RequestRow& row)
{
    if (row.outcome == RequestTrace::Outcome::Failed)
        return RequestTableModel::tr("✕ failed: %1").arg(row.error);
    if (row.outcome == RequestTrace::Outcome::UnderWay)
        return RequestTableModel::tr("… under way");
    return row.ms >= RequestFilter::slowMs ? RequestTableModel::tr("▲ slow")
                                           : RequestTableModel::tr("✓ answered");
}

SortValue sortValueOfRequest(const RequestRow& row, int column)
{
    switch (column) {
    case RequestTableModel::Time:
        return static_cast<double>(row.beganMs);
    case RequestTableModel::Kind:
        return kindWords(row.kind);
    case RequestTableModel::KeyColumn:
        return visibleBytes(row.key);
    case RequestTableModel::Through:
        return row.node;
    case RequestTableModel::Quorum:
        return row.needed == 0 ? SortValue() : static_cast<double>(row.needed);
    case RequestTableModel::Took:
        return row.outcome == RequestTrace::Outcome::UnderWay ? SortValue() : row.ms;
    default:
        return outcomeWords(row);
    }
}

} // namespace

bool passes(const RequestRow& row, const RequestFilter& filter)
{
    if (!filter.key.isEmpty() && !row.key.contains(filter.key))
        return false;
    if (!filter.node.isEmpty() && row.node != filter.node)
        return false;
    if (filter.kind && row.kind != *filter.kind)
        return false;
    switch (filter.which) {
    case RequestFilter::Which::Slow:
        return row.ms >= RequestFilter::slowMs;
    case RequestFilter::Which::Failed:
        return row.outcome == RequestTrace::Outcome::Failed;
    case RequestFilter::Which::All:
        break;
    }
    return true;
}

void RequestTableModel::setRows(const QList<RequestRow>& all, const RequestFilter& filter, ColumnOrder order)
{
    QList<RequestRow> now;
    std::copy_if(all.begin(), all.end(), std::back_inserter(now),
                 [&](const RequestRow& row) { return passes(row, filter); });
    now = order.sorted(now, sortValueOfRequest);
    if (now == m_rows)
        return;
    const auto oldFirst = std::find_if(now.begin(), now.end(), [&](const RequestRow& row) {
        return !m_rows.isEmpty() && row.id == m_rows.first().id;
    });
    const int added = static_cast<int>(oldFirst - now.begin());
    const bool continues = oldFirst != now.end() && now.size() - added <= m_rows.size() &&
                           std::equal(oldFirst, now.end(), m_rows.begin(),
                                      [](const RequestRow& a, const RequestRow& b) { return a.id == b.id; });
    if (!continues) {
        beginResetModel();
        m_rows = now;
        endResetModel();
        return;
    }
    const int left = static_cast<int>(now.size()) - added; // of the old rows
    if (left < m_rows.size()) {
        beginRemoveRows({}, left, static_cast<int>(m_rows.size()) - 1);
        m_rows.resize(left);
        endRemoveRows();
    }
    if (added > 0) {
        beginInsertRows({}, 0, added - 1);
        m_rows = now;
        endInsertRows();
    }
    m_rows = now;
    if (left > 0)
        Q_EMIT dataChanged(index(added, 0), index(rowCount() - 1, ColumnCount - 1));
}

int RequestTableModel::rowOf(const QString& id) const
{
    const auto found =
        std::find_if(m_rows.begin(), m_rows.end(), [&](const RequestRow& row) { return row.id == id; });
    return found == m_rows.end() ? -1 : static_cast<int>(found - m_rows.begin());
}

int RequestTableModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int RequestTableModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant RequestTableModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid | CheckIndexOption::ParentIsInvalid) ||
        (role != Qt::DisplayRole && role != Qt::AccessibleTextRole))
        return {};
    const RequestRow& row = m_rows.at(index.row());
    switch (index.column()) {
    case Time:
        return QDateTime::fromMSecsSinceEpoch(row.beganMs).toString(QStringLiteral("HH:mm:ss.zzz"));
    case Kind:
        return kindWords(row.kind);
    case KeyColumn:
        return visibleBytes(row.key);
    case Through:
        return row.node;
    case Quorum:
        return row.needed == 0
                   ? QString()
                   : tr("%1 %2").arg(row.kind == RequestTrace::Kind::Get ? tr("R") : tr("W")).arg(row.needed);
    case Took:
        return row.outcome == RequestTrace::Outcome::UnderWay ? QString() : latencyWords(row.ms);
    default:
        return outcomeWords(row);
    }
}

QVariant RequestTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= ColumnCount)
        return {};
    if (role == Qt::TextAlignmentRole)
        return QVariant(Qt::AlignLeft | Qt::AlignVCenter);
    if (role != Qt::DisplayRole)
        return {};
    const QStringList names{tr("Time"),   tr("Kind"), tr("Key"),    tr("Through"),
                            tr("Quorum"), tr("Took"), tr("Outcome")};
    return names.at(section);
}

RequestDelegate::RequestDelegate(const RequestTableModel& model, const Session& session, const Theme& theme,
                                 QObject* parent)
    : QStyledItemDelegate(parent)
    , m_model(model)
    , m_session(session)
    , m_theme(theme)
{}

QColor RequestDelegate::colourOf(const RequestRow& row, int column) const
{
    const Palette& palette = m_theme.palette();
    if (column == RequestTableModel::Outcome && row.outcome == RequestTrace::Outcome::Failed)
        return palette.badText;
    if ((column == RequestTableModel::Outcome || column == RequestTableModel::Took) &&
        row.ms >= RequestFilter::slowMs)
        return palette.warningText;
    return column == RequestTableModel::KeyColumn || column == RequestTableModel::Through ? palette.text
                                                                                          : palette.secondary;
}

void RequestDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                            const QModelIndex& index) const
{
    const RequestRow& row = m_model.rows().at(index.row());
    const Palette& palette = m_theme.palette();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    paintRowGround(*painter, option, palette);
    QRect box = option.rect.adjusted(requestCellMargin, 0, -requestCellMargin, 0);
    if (index.column() == RequestTableModel::Through) {
        const QRectF sign(box.left(), box.center().y() - throughSignSize / 2.0, throughSignSize,
                          throughSignSize);
        drawNodeSign(*painter, sign, palette, m_session.facts().hues.hueOf(row.node), NodeSign::Solid,
                     palette.background);
        box.setLeft(box.left() + throughSignSize + 6);
    }
    painter->setFont(
        m_theme.font(index.column() == RequestTableModel::KeyColumn ? FontRole::Mono : FontRole::Secondary));
    painter->setPen(colourOf(row, index.column()));
    paintCut(*painter, box, Qt::AlignLeft, index.data().toString());
    paintRowFocus(*painter, option, palette);
    painter->restore();
}

} // namespace ringmaster
