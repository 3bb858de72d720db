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

bool contains(const LogRecord& record, const QString& text)
{
    return record.text.contains(text, Qt::CaseInsensitive);
}

} // namespace

bool LogFilter::accepts(const LogRecord& record) const
{
    return record.severity >= least && (node.isEmpty() || record.node == node) &&
           (text.isEmpty() || contains(record, text));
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

int LogModel::find(const QString& text, int from, Direction direction) const
{
    const int rows = rowCount();
    const int step = direction == Direction::Down ? 1 : -1;
    int row = from;
    for (int looked = 0; looked < rows && !text.isEmpty(); ++looked) {
        row += step;
        if (row < 0 || row >= rows)
            row = direction == Direction::Down ? 0 : rows - 1;
        if (contains(m_shown.at(row), text))
            return row;
    }
    return -1;
}

QString LogModel::lineAt(int row) const
{
    const LogRecord& record = m_shown.at(row);
    return QStringLiteral("%1 %2 %3 %4")
        .arg(QDateTime::fromMSecsSinceEpoch(record.atMs, utcZone).toString(Qt::ISODateWithMs),
             QLatin1String(nameOf(record.severity)), record.node, record.text);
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
    if (role == Qt::DisplayRole)
        return record.text;
    return role == Qt::AccessibleTextRole ? lineAt(index.row()) : QVariant();
}

} // namespace ringmaster
