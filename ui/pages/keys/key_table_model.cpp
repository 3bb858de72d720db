// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/key_table_model.h"

#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

namespace ringmaster {

namespace {

constexpr qsizetype mostKeyLettersShown = 512;

QVariant alignmentOfKeyColumn(int column)
{
    return QVariant((column == KeyTableModel::SizeColumn ? Qt::AlignRight : Qt::AlignLeft) |
                    Qt::AlignVCenter);
}

} // namespace

KeyTableModel::KeyTableModel(const KeyDetails& details, QObject* parent)
    : QAbstractTableModel(parent)
    , m_details(details)
{
    connect(&m_details, &KeyDetails::arrived, this, [this](const QByteArray& key) {
        if (const std::optional<int> row = m_keys.rowOf(key))
            Q_EMIT dataChanged(index(*row, ValueColumn), index(*row, CopiesColumn));
    });
}

void KeyTableModel::setFacts(const ClusterFacts& facts)
{
    const auto looksAlike = [](const MemberSnapshot& a, const MemberSnapshot& b) {
        return a.name == b.name && a.reachable == b.reachable;
    };
    const bool isSame = facts.ring == m_facts.ring &&
                        std::ranges::equal(facts.snapshot.members, m_facts.snapshot.members, looksAlike);
    m_facts = facts;
    if (!isSame && m_rows > 0)
        Q_EMIT dataChanged(index(0, CopiesColumn), index(m_rows - 1, CopiesColumn));
}

SortValue KeyTableModel::sortValueOf(const QByteArray& key, int column) const
{
    if (column == CopiesColumn)
        return copiesOf(key);
    const KeyDetail* detail = m_details.of(key);
    if (detail == nullptr || detail->siblings == 0)
        return {};
    if (column == SizeColumn)
        return static_cast<double>(detail->bytes);
    if (column == ExpiresColumn)
        return detail->expiry.isForever() ? SortValue() : static_cast<double>(detail->expiry.deadline());
    if (detail->siblings > 1)
        return -qInf(); // conflicts show no value, and stand together
    bool isNumber = false;
    const double number = detail->preview.toDouble(&isNumber);
    return isNumber && qIsFinite(number) ? SortValue(number) : SortValue(detail->preview);
}

KeyRows KeyTableModel::arranged(const SortedKeys& keys, ColumnOrder order) const
{
    if (order.column <= KeyColumn)
        return {keys, order.column == KeyColumn ? order.direction : Qt::AscendingOrder};
    QList<SortValue> values;
    for (int position = 0; position < keys.size(); ++position)
        values.append(sortValueOf(keys.at(position), order.column));
    return {keys, order.arrange(std::move(values))};
}

// Thousands of keys arrive at scattered places, and a signal for each would cost the view a pass over all its
// rows. So rows are added and removed at the end, and one change of the layout moves the keys.
void KeyTableModel::updateKeys(const KeyRows& keys)
{
    if (keys.size() > m_rows) {
        beginInsertRows({}, m_rows, keys.size() - 1);
        m_rows = keys.size();
        endInsertRows();
    }
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    const QModelIndexList before = persistentIndexList();
    QModelIndexList after;
    for (const QModelIndex& old : before) {
        const std::optional<int> row = keys.rowOf(keyAt(old.row()));
        after.append(row ? index(*row, old.column()) : QModelIndex());
    }
    m_keys = keys;
    changePersistentIndexList(before, after);
    Q_EMIT layoutChanged({}, VerticalSortHint);
    if (keys.size() < m_rows) {
        beginRemoveRows({}, keys.size(), m_rows - 1);
        m_rows = keys.size();
        endRemoveRows();
    }
}

void KeyTableModel::resetKeys(const KeyRows& keys)
{
    beginResetModel();
    m_keys = keys;
    m_rows = keys.size();
    endResetModel();
}

QList<KeyOwner> KeyTableModel::ownersOf(const QByteArray& bytes) const
{
    const Result<Key> key = Key::fromBytes(bytes);
    if (!key)
        return {};
    QList<KeyOwner> owners;
    for (const int member : primariesOf(m_facts, *key)) {
        const MemberSnapshot& each = m_facts.snapshot.members.at(member);
        owners.append({each.name, m_facts.hues.hueOf(each.name), !each.reachable});
    }
    return owners;
}

bool KeyTableModel::isConflictAt(int row) const
{
    const KeyDetail* detail = detailAt(row);
    return detail != nullptr && detail->siblings > 1;
}

int KeyTableModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : m_rows;
}

int KeyTableModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QString KeyTableModel::copiesOf(const QByteArray& key) const
{
    QStringList names;
    for (const KeyOwner& owner : ownersOf(key))
        names.append(owner.down ? tr("%1 (down)").arg(owner.name) : owner.name);
    const QString owners = names.join(QStringLiteral(", "));
    const KeyDetail* detail = m_details.of(key);
    return detail == nullptr || detail->exception.isEmpty() ? owners
                                                            : tr("%1 · %2").arg(owners, detail->exception);
}

QString KeyTableModel::textAt(int row, int column) const
{
    if (column == KeyColumn) {
        const QString key = visibleBytes(keyAt(row));
        return key.size() > mostKeyLettersShown ? key.left(mostKeyLettersShown) + u'…' : key;
    }
    if (column == CopiesColumn)
        return copiesOf(keyAt(row));
    const KeyDetail* detail = detailAt(row);
    if (detail == nullptr)
        return {};
    if (detail->siblings == 0)
        return column != ValueColumn ? QString() : detail->isAbsent ? tr("deleted") : tr("no answer");
    if (column == SizeColumn)
        return sizeWords(detail->bytes);
    if (column == ValueColumn)
        return detail->siblings > 1 ? tr("%1 siblings · Merge…").arg(detail->siblings) : detail->preview;
    if (detail->expiry.isForever())
        return {};
    return tr("in %1").arg(durationWords(std::max<qint64>(detail->expiry.remainingTime(), 1000)));
}

QVariant KeyTableModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid | CheckIndexOption::ParentIsInvalid))
        return {};
    switch (role) {
    case Qt::AccessibleTextRole:
        if (const KeyDetail* detail = detailAt(index.row());
            detail != nullptr && index.column() == ValueColumn && !detail->kind.isEmpty())
            return tr("%1 · %2").arg(detail->kind, detail->preview);
        [[fallthrough]];
    case Qt::DisplayRole:
        return textAt(index.row(), index.column());
    case Qt::ToolTipRole:
        if (index.column() == KeyColumn || index.column() == CopiesColumn)
            return plainToolTip(textAt(index.row(), index.column()));
        return {};
    case Qt::TextAlignmentRole:
        return alignmentOfKeyColumn(index.column());
    default:
        return {};
    }
}

QVariant KeyTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= ColumnCount)
        return {};
    if (role == Qt::TextAlignmentRole)
        return alignmentOfKeyColumn(section);
    if (role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Key"), tr("Value"), tr("Expires"), tr("Size"), tr("Copies")}.at(section);
}

} // namespace ringmaster
