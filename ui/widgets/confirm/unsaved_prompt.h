// SPDX-License-Identifier: GPL-3.0-or-later
// The question of a DraftGuard. Return never discards.
#pragma once

#include <QDialog>

namespace ringmaster {

class UnsavedPrompt : public QDialog {
    Q_OBJECT
public:
    // draft: its name, safe to display. Call open(); the prompt deletes itself.
    UnsavedPrompt(const QString& draft, bool canSave, QWidget* parent);

Q_SIGNALS:
    void saveAsked();
    void discardAsked();
};

} // namespace ringmaster
