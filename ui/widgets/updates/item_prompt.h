// SPDX-License-Identifier: GPL-3.0-or-later
// Shows and edits one member of a set, or the value of one field, as text, JSON or hex, or through a file.
// Deletes itself when it closes.
#pragma once

#include "nodecore/engine/version/crdt/value.h"

#include <QDialog>

class QLabel;

namespace ringmaster {

class DraftGuard;
class Theme;
class ValueEditor;

class ItemPrompt : public QDialog {
    Q_OBJECT
public:
    struct Subject {
        crdt::Type type;
        crdt::Item item;
        bool exists = false; // an edited member then takes the place of this one
        bool isReadOnly = false;
    };
    // theme: must outlive the prompt.
    ItemPrompt(Subject subject, const Theme& theme, QWidget* parent);

    // Closes the prompt if there is no problem. Otherwise the input stays.
    void takeOutcome(const QString& problem);
    void reject() override; // asks first if the value was edited

Q_SIGNALS:
    void updateAsked(const ringmaster::crdt::Update& update);

private:
    QByteArray openedBytes() const;
    QString draftName() const;
    void save();

    Subject m_subject;
    ValueEditor* m_value;
    QLabel* m_problem;
    DraftGuard* m_guard;
};

} // namespace ringmaster
