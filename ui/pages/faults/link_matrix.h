// SPDX-License-Identifier: GPL-3.0-or-later
// The links between the members as a table: a row for each sender, a column for each receiver.
#pragma once

#include "ui/session/faults/fault_watch.h"
#include "ui/session/node_hues.h"

#include <QAbstractTableModel>

#include <optional>

namespace ringmaster {

// What is known about one direction of a link.
struct LinkCell {
    LinkTrouble trouble;
    LinkTrouble back;      // of the other direction
    bool isPaused = false; // one of the ends is
    bool isKnown = false;
    bool isReachable = false;
    std::optional<double> roundTripMs;
    QString lastError; // may be empty
    qint64 errorMsAgo = 0;

    QString headline() const;   // "0.6", "Cut" or "silent"
    QString note() const;       // why; may be empty
    QString errorWords() const; // the last error and its age; empty if there was none
    friend bool operator==(const LinkCell&, const LinkCell&) = default;
};

// Returns the length of the bar beside a round trip, 0 to 1: a tenfold time is a third longer.
double barLength(double roundTripMs);

class LinkMatrix : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Role { CellRole = Qt::UserRole + 1 };
    using QAbstractTableModel::QAbstractTableModel;

    // Takes the present state of the watch.
    void follow(const FaultWatch& watch, const NodeHues& hues);
    QString member(int place) const { return m_members.value(place); }
    const LinkCell* cell(const QModelIndex& index) const; // null where a member would send to itself

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QStringList m_members;
    QList<int> m_hues;       // parallel to m_members
    QList<LinkCell> m_cells; // by sender, then by receiver
};

} // namespace ringmaster

Q_DECLARE_METATYPE(ringmaster::LinkCell)
