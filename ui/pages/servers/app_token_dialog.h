// SPDX-License-Identifier: GPL-3.0-or-later
// Adds a user for an application, and makes a token for it. The dialog deletes itself.
#pragma once

#include "nodecore/client/access/access_json.h"

#include <QDialog>

class QLineEdit;
class QPushButton;

namespace ringmaster {

class ClusterSource;
class LongText;

class AppTokenDialog : public QDialog {
    Q_OBJECT
public:
    // source: must outlive the dialog.
    AppTokenDialog(ClusterSource& source, QWidget* parent);

Q_SIGNALS:
    void made(const ringmaster::ClientToken& token);

private:
    void addUser();
    void makeToken();
    void fail(const QString& problem);

    ClusterSource& m_source;
    QLineEdit* m_user;
    LongText* m_problem;
    QPushButton* m_make;
    QString m_added; // a user that this dialog has added, and that has no token yet
};

} // namespace ringmaster
