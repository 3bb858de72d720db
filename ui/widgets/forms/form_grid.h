// SPDX-License-Identifier: GPL-3.0-or-later
// Arranges labelled fields in a column, each with space for an error message below.
#pragma once

#include <QHash>
#include <QString>

class QBoxLayout;
class QGridLayout;
class QLabel;
class QLineEdit;
class QWidget;

namespace ringmaster {

class FormGrid {
public:
    // Uses columns 0 and 1 of the layout, whose widget is `parent`.
    FormGrid(QGridLayout* layout, QWidget* parent);

    // Collects the errors of all later fields at the end of this layout, so that no field moves.
    void showErrorsIn(QBoxLayout* layout) { m_errorLayout = layout; }

    // Adds a field of one line. data: use a fixed-pitch font.
    QLineEdit* addLine(const QString& label, const QString& name, bool data);
    void addField(const QString& label, const QString& name, QWidget* field);
    // Adds a field of one line to the right of the last one. REQUIRES: showErrorsIn().
    QLineEdit* addLineBeside(const QString& label, const QString& name);
    // Adds a small control below the label of the last field, which must be high enough.
    void addBelowLabel(QWidget* control);
    // Adds a row that takes both columns.
    void addAcross(QWidget* widget);
    // Names a field that the caller lays out, and lets it have an error. REQUIRES: showErrorsIn().
    void adopt(const QString& label, const QString& name, QWidget* field);
    int rows() const { return m_row; }

    // An empty message removes the error.
    void setError(QWidget* field, const QString& message);
    QString error(const QWidget* field) const;
    void clearErrors();

private:
    QLabel* labelField(const QString& label, const QString& name, QWidget* field); // also makes its error

    QGridLayout* m_layout;
    QWidget* m_parent;
    QHash<const QWidget*, QLabel*> m_errors;
    QBoxLayout* m_errorLayout = nullptr;
    int m_row = 0;
};

} // namespace ringmaster
