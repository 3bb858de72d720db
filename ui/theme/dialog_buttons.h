// SPDX-License-Identifier: GPL-3.0-or-later
// The last row of every dialog. It alone decides the order and the colour of a dialog's buttons:
//
//     a note or a link            other acts   Cancel   main act
//
// tests/repo/tidy refuses a dialog without this row.
#pragma once

#include <QBoxLayout>

class QDialog;
class QPushButton;

namespace ringmaster {

class DialogButtons : public QHBoxLayout {
    Q_OBJECT
public:
    // Makes Cancel, which rejects the dialog. The caller adds the row to the dialog's layout.
    // cancelText: another word, such as "Close" if there is nothing to cancel.
    explicit DialogButtons(QDialog* dialog, const QString& cancelText = tr("Cancel"));

    QPushButton* cancelButton() const { return m_cancel; }
    void addAside(QWidget* aside, int stretch = 0);
    // Both return the button, and connect nothing. Return presses the main button, unless pressOnReturn()
    // names another.
    QPushButton* addAct(QPushButton* button);
    QPushButton* addMain(QPushButton* button);
    // Makes a main button that accepts the dialog.
    QPushButton* addAccept(const QString& text, const QString& objectName);
    // button: one of the row, or null for none. REQUIRES: the row has its main button.
    void pressOnReturn(QPushButton* button);

private:
    void putBeforeCancel(QWidget* widget, int index, int stretch);

    QDialog* m_dialog;
    QPushButton* m_cancel;
    QPushButton* m_main = nullptr;
    int m_asides = 0;
};

} // namespace ringmaster
