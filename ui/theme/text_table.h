// SPDX-License-Identifier: GPL-3.0-or-later
// A table of a few hundred rows of plain text that are replaced as a whole, for example once a second. The
// current row stays with its id. Text that has no room is cut, and a tool tip shows all of it.
#pragma once

#include "ui/theme/glyphs.h"
#include "ui/theme/theme.h"

#include <QTableView>

namespace ringmaster {

class SortHeader;

struct TextCell {
    QString text;
    FontRole font = FontRole::Body;    // Secondary also has the secondary colour
    std::optional<Health> health = {}; // a sign before the text
    std::optional<int> hue = {};       // or the sign of a node
    NodeSign sign = NodeSign::Solid;
    std::optional<double> number = {}; // sorts the cell instead of its text
    friend bool operator==(const TextCell&, const TextCell&) = default;
};

struct TextRow {
    QByteArray id;
    QList<TextCell> cells; // one for each column
    friend bool operator==(const TextRow&, const TextRow&) = default;
};

struct TextColumn {
    QString title;
    int width = 0; // 0: shares the remaining room
    Qt::AlignmentFlag side = Qt::AlignLeft;
};

class TextTable : public QTableView {
    Q_OBJECT
public:
    // theme must outlive the table.
    TextTable(const Theme& theme, const QList<TextColumn>& columns, QWidget* parent);

    void setRows(const QList<TextRow>& rows);
    const QList<TextRow>& rows() const; // as they are shown
    // Lets the user sort by each column. Not for rows whose order is their meaning, such as steps.
    void allowSorting();
    void setTitle(int column, const QString& title);
    // Shown while there are no rows.
    void setEmptyText(const QString& text);
    // Makes the table as high as its rows, up to this number of rows.
    void fitHeight(int mostRows);

    // The id need not be in the table yet. Does not emit chosen().
    void choose(const QByteArray& id);
    const QByteArray& chosenId() const { return m_chosen; }

Q_SIGNALS:
    void chosen(const QByteArray& id); // the user has moved to another row
    void opened(const QByteArray& id); // by Return or a double click

protected:
    void paintEvent(QPaintEvent* event) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;

private:
    class Model;
    class Delegate;

    void showRows();

    const Theme& m_theme;
    Model* m_model;
    SortHeader* m_header;
    QList<TextRow> m_given;
    QString m_emptyText;
    QByteArray m_chosen;
    bool m_isUpdating = false;
};

} // namespace ringmaster
