// SPDX-License-Identifier: GPL-3.0-or-later
// Asks what becomes of unsaved changes before the user leaves them.
#pragma once

#include <QDialog>

namespace ringmaster {

class UnsavedPrompt : public QDialog {
    Q_OBJECT
public:
    // key: safe to display. Call open(); the prompt deletes itself.
    UnsavedPrompt(const QString& key, bool canSave, QWidget* parent);

Q_SIGNALS:
    void saveAsked();
    void discardAsked();
};

} // namespace ringmaster
