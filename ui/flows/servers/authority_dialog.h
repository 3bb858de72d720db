// SPDX-License-Identifier: GPL-3.0-or-later
// Saves the authority of a cluster on servers into a folder that the user chooses. It deletes itself.
#pragma once

#include <QDialog>

namespace ringmaster {

class AuthorityDialog : public QDialog {
    Q_OBJECT
public:
    // folder: of the cluster on this machine.
    AuthorityDialog(const QString& folder, const QString& cluster, QWidget* parent);

Q_SIGNALS:
    void saved(const QString& target);
};

} // namespace ringmaster
