// SPDX-License-Identifier: GPL-3.0-or-later
// Shows what servers and jump hosts say during a login, as plain text. The dialog blocks no window.
#pragma once

#include "nodecore/admin/servers/ssh/ssh_shell.h"

#include <QDialog>

namespace ringmaster {

class LongText;

class SshBannerDialog : public QDialog {
    Q_OBJECT
public:
    // The dialog deletes itself.
    explicit SshBannerDialog(QWidget* parent);

    void add(const SshNotice& notice);

private:
    LongText* m_view;
    QStringList m_banners;
};

// Returns a teller that collects the banners in one dialog over the window in front.
SshTeller tellInDialog();

} // namespace ringmaster
