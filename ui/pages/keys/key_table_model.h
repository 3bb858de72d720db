// SPDX-License-Identifier: GPL-3.0-or-later
// Sorted keys as a table. The owners come from the ring; what only the replicas know comes from KeyDetails,
// for rows on the screen, and is blank until then.
#pragma once

#include "nodecore/client/listing/sorted_keys.h"
#include "ui/pages/keys/key_details.h"
#include "ui/session/cluster_facts.h"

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
    // Persistent indexes, and with them a view's selection, stay with their keys.
    void updateKeys(const SortedKeys& keys);
    void resetKeys(const SortedKeys& keys);

    const SortedKeys& keys() const { return m_keys; }
    // Empty if there is no such row.
    QByteArray keyAt(int row) const
    {
        return row >= 0 && row < m_keys.size() ? m_keys.at(row) : QByteArray();
    }
    QList<KeyOwner> ownersAt(int row) const;
    const KeyDetail* detailAt(int row) const { return m_details.of(keyAt(row)); }
    bool isConflictAt(int row) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QString textAt(int row, int column) const;
    QString copiesAt(int row) const;

    const KeyDetails& m_details;
    ClusterFacts m_facts;
    SortedKeys m_keys;
    int m_rows = 0; // differs from the number of keys only during updateKeys()
};

} // namespace ringmaster
