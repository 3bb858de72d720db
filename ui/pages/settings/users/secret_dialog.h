// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the secret of a new token, which the cluster sends only once. Does not block, and deletes itself.
#pragma once

#include "nodecore/client/access/access_json.h"

#include <QDialog>

namespace ringmaster {

class SecretDialog : public QDialog {
    Q_OBJECT
public:
    SecretDialog(const ClientToken& token, QWidget* parent);
};

} // namespace ringmaster
