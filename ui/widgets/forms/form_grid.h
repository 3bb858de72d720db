// SPDX-License-Identifier: GPL-3.0-or-later
// Arranges labelled fields in a column, each with space for an error message below.
#pragma once

#include <QHash>
#include <QString>

class QGridLayout;
class QLabel;
class QLineEdit;
class QWidget;

namespace ringmaster {

class FormGrid {
public:
    // Uses columns 0 and 1 of the layout, whose widget is `parent`.
    FormGrid(QGridLayout* layout, QWidget* parent);

    // Adds a field of one line. data: use a fixed-pitch font.
    QLineEdit* addLine(const QString& label, const QString& name, bool data);
    void addField(const QString& label, const QString& name, QWidget* field);
    // beside: stands at the right end of the heading's line.
    void addHeading(const QString& text, QWidget* beside);
    int rows() const { return m_row; }

    // An empty message removes the error.
    void setError(QWidget* field, const QString& message);
    QString error(const QWidget* field) const;
    bool hasErrors() const;
    void clearErrors();

private:
    QGridLayout* m_layout;
    QWidget* m_parent;
    QHash<const QWidget*, QLabel*> m_errors;
    int m_row = 0;
};

} // namespace ringmaster
