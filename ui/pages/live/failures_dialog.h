// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the failed requests of the traffic: why each has failed, and what has become of it. The list follows
// the traffic, and the dialog deletes itself when it is closed.
#pragma once

#include "ui/flows/samples/traffic.h"
#include "ui/pages/page.h"

#include <QDialog>

class QLabel;
class QPushButton;

namespace ringmaster {

class TextTable;

class FailuresDialog : public QDialog {
    Q_OBJECT
public:
    // context and traffic: must outlive the dialog.
    FailuresDialog(const PageContext& context, const Traffic& traffic, QWidget* parent);

private:
    void showRows();
    void showChosen();

    const Traffic& m_traffic;
    TextTable* m_table;
    QLabel* m_why;
    QPushButton* m_steps;
    QString m_trace; // of the chosen request
};

} // namespace ringmaster
