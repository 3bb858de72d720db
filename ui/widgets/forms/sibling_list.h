// SPDX-License-Identifier: GPL-3.0-or-later
// The siblings in a result: a row with clock and value for each, with a button to use its clock. On demand
// the rows are in the format of the original web GUI.
#pragma once

#include "ui/widgets/forms/rails_text.h"

#include <QWidget>

class QVBoxLayout;

namespace ringmaster {

class SiblingList : public QWidget {
    Q_OBJECT
public:
    // separator: the text between the NAME and the object, ":" for a write and "===>" for a read.
    explicit SiblingList(const QString& separator, QWidget* parent = nullptr);

    // Shows at most maxShown rows, and the number of the others.
    void setRows(const QList<RailsRow>& rows);
    void clear() { setRows({}); }
    // The rows in the original's format, as a row's menu copies them: "NAME"  ===>  {...}.
    QStringList texts() const;

    static constexpr int maxShown = 50;

Q_SIGNALS:
    void clockTaken(const ringmaster::SiblingClock& clock);

private:
    void build();
    void addRow(const RailsRow& row);
    void addWords(QWidget* frame, const RailsRow& row) const;
    void addOriginal(QWidget* frame, const RailsRow& row) const;
    void addLinks();
    void setOriginal(bool isOriginal);

    QString m_separator;
    QList<RailsRow> m_rows;
    bool m_isOriginal = false; // the format of the original web GUI
    QVBoxLayout* m_layout;
};

} // namespace ringmaster
