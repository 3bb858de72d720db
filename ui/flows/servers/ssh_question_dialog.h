// SPDX-License-Identifier: GPL-3.0-or-later
// The questions of ssh as dialogs: a new host key, a password, a passphrase.
#pragma once

#include "nodecore/admin/servers/ssh/ssh_shell.h"

#include <QDialog>

class QLineEdit;

namespace ringmaster {

class SshQuestionDialog : public QDialog {
    Q_OBJECT
public:
    // The prompt deletes itself.
    SshQuestionDialog(const SshQuestion& question, QWidget* parent);

    // For ssh, once the prompt is accepted.
    QString answer() const;

private:
    QLineEdit* m_secret = nullptr; // null for a host key
};

// Null if no window is shown.
QWidget* windowInFront();

// Returns an asker that opens a prompt over the window in front, and declines if no window is shown. It
// blocks its caller, which must not be the GUI thread.
SshAsker askInDialogs();

} // namespace ringmaster
