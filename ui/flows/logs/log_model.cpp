// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/logs/log_model.h"

#include "nodecore/base/utc.h"

#include <QDateTime>

#include <algorithm>
#include <limits>

namespace ringmaster {
namespace {

constexpr int mostLateRows = 100; // that are inserted one by one

bool isEarlier(const LogRecord& a, const LogRecord& b)
{
    return a.atMs < b.atMs;
}

// Returns -1 if the lines lack the event.
int placeOfEvent(const QList<LogRecord>& lines, const LogRecord& event)
{
    const auto [first, last] = std::equal_range(lines.begin(), lines.end(), event, isEarlier);
    const auto found = std::find_if(first, last, [&](const LogRecord& line) {
        return line.event && event.event && line.event->number == event.event->number;
    });
    return found == last ? -1 : static_cast<int>(found - lines.begin());
}

} // namespace

bool LogFilter::accepts(const LogRecord& record) const
{
    return (record.event || record.severity >= least) && (node.isEmpty() || record.node == node) &&
           record.text.contains(text, Qt::CaseInsensitive);
}

void LogModel::add(const QList<LogRecord>& records)
{
    if (records.isEmpty())
        return;
    const qsizetype before = m_all.size();
    m_all.append(records);
    std::inplace_merge(m_all.begin(), m_all.begin() + before, m_all.end(), isEarlier);
    QList<LogRecord> accepted;
    std::copy_if(records.begin(), records.end(), std::back_inserter(accepted),
                 [this](const LogRecord& record) { return m_filter.accepts(record); });
    showMore(accepted);
    dropOldest();
}

// Most lines are newer than all before them: these are added in one step.
void LogModel::showMore(const QList<LogRecord>& records)
{
    const qint64 lastMs = m_shown.isEmpty() ? std::numeric_limits<qint64>::min() : m_shown.last().atMs;
    const auto newer = std::find_if(records.begin(), records.end(),
                                    [&](const LogRecord& record) { return record.atMs >= lastMs; });
    if (newer - records.begin() > mostLateRows) { // the log of another node
        beginResetModel();
        const qsizetype before = m_shown.size();
        m_shown.append(records);
        std::inplace_merge(m_shown.begin(), m_shown.begin() + before, m_shown.end(), isEarlier);
        return endResetModel();
    }
    for (auto late = records.begin(); late != newer; ++late) {
        const auto place = std::upper_bound(m_shown.begin(), m_shown.end(), *late, isEarlier);
        const int row = static_cast<int>(place - m_shown.begin());
        beginInsertRows({}, row, row);
        m_shown.insert(row, *late);
        endInsertRows();
    }
    const auto count = static_cast<int>(records.end() - newer);
    if (count == 0)
        return;
    beginInsertRows({}, rowCount(), rowCount() + count - 1);
    std::copy(newer, records.end(), std::back_inserter(m_shown));
    endInsertRows();
}

void LogModel::replaceEvent(const LogRecord& event)
{
    const int place = placeOfEvent(m_all, event);
    if (place < 0)
        return;
    m_all[place] = event;
    if (const int row = placeOfEvent(m_shown, event); row >= 0) {
        m_shown[row] = event;
        Q_EMIT dataChanged(index(row), index(row));
    } else if (m_filter.accepts(event)) {
        showMore({event});
    }
}

void LogModel::dropOldest()
{
    if (m_all.size() <= mostLines)
        return;
    m_all.remove(0, m_all.size() - mostLines);
    const auto kept = std::lower_bound(m_shown.begin(), m_shown.end(), m_all.first(), isEarlier);
    const auto dropped =
        std::max(static_cast<int>(kept - m_shown.begin()), rowCount() - static_cast<int>(mostLines));
    if (dropped == 0)
        return;
    beginRemoveRows({}, 0, dropped - 1);
    m_shown.remove(0, dropped);
    endRemoveRows();
}

void LogModel::setFilter(const LogFilter& filter)
{
    if (filter == m_filter)
        return;
    beginResetModel();
    m_filter = filter;
    m_shown.clear();
    std::copy_if(m_all.begin(), m_all.end(), std::back_inserter(m_shown),
                 [this](const LogRecord& record) { return m_filter.accepts(record); });
    endResetModel();
}

int LogModel::rowOf(const LogRecord& record) const
{
    const auto [first, last] = std::equal_range(m_shown.begin(), m_shown.end(), record, isEarlier);
    const auto found = std::find(first, last, record);
    return found == last ? -1 : static_cast<int>(found - m_shown.begin());
}

QString LogModel::lineAt(int row) const
{
    const LogRecord& record = m_shown.at(row);
    return QStringLiteral("%1 %2 %3 %4")
        .arg(QDateTime::fromMSecsSinceEpoch(record.atMs, utcZone).toString(Qt::ISODateWithMs),
             QLatin1String(record.event ? "event" : nameOf(record.severity)), record.node, record.text);
}

int LogModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_shown.size());
}

QVariant LogModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid | CheckIndexOption::ParentIsInvalid))
        return {};
    const LogRecord& record = m_shown.at(index.row());
    if (role == RecordRole)
        return QVariant::fromValue(record);
    if (role == Qt::DisplayRole || (role == Qt::AccessibleTextRole && record.event))
        return record.text;
    return role == Qt::AccessibleTextRole ? lineAt(index.row()) : QVariant();
}

} // namespace ringmaster
