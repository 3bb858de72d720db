// SPDX-License-Identifier: GPL-3.0-or-later
// A small form for one change of the accounts. It stays open, with all that was typed, until the cluster has
// made the change. It does not block, and deletes itself.
#pragma once

#include "ui/widgets/forms/form_grid.h"

#include <QDialog>

#include <functional>

class QButtonGroup;

namespace ringmaster {

class DialogButtons;

class AccountPrompt : public QDialog {
    Q_OBJECT
public:
    AccountPrompt(const QString& title, QWidget* parent);

    // name: the object name of the field.
    QLineEdit* addLine(const QString& label, const char* name);
    QLineEdit* addPassword(const QString& label, const char* name);
    // A row of buttons of which one is chosen. Their ids count from 0.
    QButtonGroup* addChoice(const QString& label, const char* name, const QStringList& texts, int chosen);
    // Below the fields, with room for two lines.
    QLabel* addNote(const QString& text, const QString& role = QStringLiteral("secondary"));
    // Return triggers the first act.
    QPushButton* addAct(const QString& text, const char* name, const std::function<void()>& act);
    // Shows the form with this link to its command.
    void openWith(QPushButton* commandLink);

    // Ignores the acts until fail().
    void setBusy();
    // field: gets the focus; may be null.
    void fail(const QString& problem, QLineEdit* field = nullptr);

private:
    QWidget* m_fields;
    FormGrid m_grid;
    QBoxLayout* m_notes;
    QLabel* m_problem;
    DialogButtons* m_buttons;
    bool m_hasAct = false;
    bool m_isBusy = false;
};

} // namespace ringmaster
