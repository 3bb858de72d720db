// SPDX-License-Identifier: GPL-3.0-or-later
// Sorted keys as a table. The owners come from the ring; what only the replicas know comes from KeyDetails,
// for rows on the screen, and is blank until then.
#pragma once

#include "ui/pages/keys/key_details.h"
#include "ui/pages/keys/key_rows.h"
#include "ui/session/cluster_facts.h"
#include "ui/theme/column_order.h"

#include <QAbstractTableModel>

namespace ringmaster {

struct KeyOwner {
    QString name;
    int hue = 0;
    bool down = false;
};

class KeyTableModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { KeyColumn, ValueColumn, ExpiresColumn, SizeColumn, CopiesColumn, ColumnCount };

    // details must outlive the model.
    explicit KeyTableModel(const KeyDetails& details, QObject* parent = nullptr);

    void setFacts(const ClusterFacts& facts);
    // Keys whose cell is not known yet are last.
    KeyRows arranged(const SortedKeys& keys, ColumnOrder order) const;
    // Persistent indexes, and with them a view's selection, stay with their keys.
    void updateKeys(const KeyRows& keys);
    void resetKeys(const KeyRows& keys);

    const KeyRows& keys() const { return m_keys; }
    // Empty if there is no such row.
    QByteArray keyAt(int row) const { return m_keys.at(row); }
    QList<KeyOwner> ownersAt(int row) const { return ownersOf(keyAt(row)); }
    const KeyDetail* detailAt(int row) const { return m_details.of(keyAt(row)); }
    bool isConflictAt(int row) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QString textAt(int row, int column) const;
    QList<KeyOwner> ownersOf(const QByteArray& bytes) const;
    QString copiesOf(const QByteArray& key) const;
    SortValue sortValueOf(const QByteArray& key, int column) const;

    const KeyDetails& m_details;
    ClusterFacts m_facts;
    KeyRows m_keys;
    int m_rows = 0; // differs from the number of keys only during updateKeys()
};

} // namespace ringmaster
