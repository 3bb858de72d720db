// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the versions of a text side by side, with line numbers. A click, Space or Return opens a fold, or
// takes a version's lines where the owner offers that.
#pragma once

#include "ui/widgets/values/compared_rows.h"

#include <QTableView>

#include <functional>

namespace ringmaster {

class Theme;

class SideBySide : public QTableView {
    Q_OBJECT
public:
    enum class Offer { None, Open, Declined, Taken };
    using Offers = std::function<Offer(int part, int version)>;

    // theme: must outlive the view. Without offers, the last version is shown as what replaces the others.
    SideBySide(const Theme& theme, Offers offers, QWidget* parent);

    // titles: one for each version, safe to display. parts: see comparedRows().
    void setParts(const QStringList& titles, const QList<MergePart>& parts);
    void showPart(int part);
    // Returns the part of the current row, or -1.
    int currentPart() const;

Q_SIGNALS:
    void taken(int part, int version);
    void movedTo(int part, int line);

protected:
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    class Model;
    class Delegate;

    RowRoom room() const;
    void layOutRows();
    void activate(const QModelIndex& index);

    const Theme& m_theme;
    Model* m_model;
    RowRoom m_room;
    QSet<ComparedRow::Place> m_opened;
};

} // namespace ringmaster
