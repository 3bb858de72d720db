// SPDX-License-Identifier: GPL-3.0-or-later
// A draft as a table. The columns are the part's name, the ancestor, each version, all changes together where
// that is offered, and the merge. The first row takes a whole version; the others are PartRows.
#pragma once

#include "ui/widgets/merge/part_rows.h"
#include "ui/widgets/values/excerpts.h"

#include <QAbstractTableModel>

namespace ringmaster {

struct PartCell {
    enum class Kind { Text, Link, Choice, Input };
    Kind kind = Kind::Text;
    QString text = {};     // safe to display, and of bounded length
    bool isRemark = false; // words such as "removed", not content
    bool isFaint = false;  // as it was before
    bool isChosen = false;
    QList<Excerpt> excerpts = {}; // what is painted instead of the text, if there are any
    int depth = 0;                // of a name
};

class PartsModel : public QAbstractTableModel {
    Q_OBJECT
public:
    using QAbstractTableModel::QAbstractTableModel;

    // For other versions.
    void reset(const MergeDraft& draft);
    // For other choices among the same versions. Rows move only if items are matched anew.
    void showChoices(const MergeDraft& draft);
    void setShowsSameParts(bool shows);
    // The number of characters that fit into the cell of a content.
    void setRoom(int characters) { m_room = characters; }

    const MergeDraft& draft() const { return m_draft; }
    int columnOf(int version) const { return version + (m_draft.versions().ancestor ? 2 : 1); }
    PartCell cellAt(const QModelIndex& index) const;
    bool needsAttention(int row) const;
    qsizetype mostLinesIn(int row) const;
    // Returns nothing unless the row is the heading of an array.
    std::optional<ItemMatching> matchingAt(int row) const;
    // Emits chosen() if the cell takes a version or is a choice.
    void choose(const QModelIndex& index);
    // Emits chosen(). See MergeDraft::matchItems().
    void matchItems(const QByteArrayList& path, const QByteArray& field);

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;

Q_SIGNALS:
    // The receiver answers with showChoices().
    void chosen(const ringmaster::MergeDraft& draft);

private:
    enum class Column { Name, Before, Version, Combined, Merge };
    Column kindOf(int column) const;
    int versionAt(int column) const { return column - columnOf(0); }
    bool hasPart(int row) const { return row > 0 && m_rows.at(row - 1).part; }
    int partAt(int row) const { return *m_rows.at(row - 1).part; }
    QString titleOf(int column) const;
    QByteArrayList contentsOf(int part) const;
    PartCell headingCell(const QModelIndex& index) const;
    PartCell contentCell(int part, const PartContent& content) const;
    PartCell beforeCell(int part) const;
    PartCell choiceCell(int part, const PartContent& content) const;
    PartCell mergeCell(int part) const;
    QString spokenText(const QModelIndex& index) const;

    MergeDraft m_draft;
    QList<PartRow> m_rows; // from the second row on
    int m_room = 24;
    bool m_hasCombined = false;
    bool m_showsSameParts = false;
};

} // namespace ringmaster
