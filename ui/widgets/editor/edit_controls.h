// SPDX-License-Identifier: GPL-3.0-or-later
// The controls of the key editor and their layout, without behaviour.
#pragma once

#include "nodecore/engine/version/crdt/value.h"
#include "ui/widgets/command/command_link.h"

class QLabel;
class QLineEdit;

namespace ringmaster {

class ChoiceRow;
class ElidedLabel;
class MergingEditor;
class PlacementTable;
class Theme;
class ValueEditor;

struct EditControls {
    // Makes the controls as children of the editor, and gives it a layout.
    EditControls(const Theme& theme, CommandLink::Script command, QWidget* editor);

    // Shows the editor for a plain value, or that for this kind.
    void showKind(std::optional<crdt::Type> kind) const;
    void focusValue(Qt::FocusReason reason = Qt::OtherFocusReason) const;

    QLabel* nothing; // stands in place of the body
    QWidget* body;
    ElidedLabel* title;
    QLineEdit* name; // stands in place of the title
    QPushButton* ring;
    ChoiceRow* kinds; // of a new key: a plain value, then each crdt::Type
    ValueEditor* value;
    MergingEditor* merging; // stands in place of the value and its type
    QLineEdit* expiry;
    QLabel* typeLabel;
    QLineEdit* contentType;
    QPushButton* save;
    QPushButton* discard;
    QPushButton* merge;
    QPushButton* remove;
    QLabel* announcement;
    QWidget* stored; // all that only an existing key has: its copies and the four links
    QLabel* copiesLabel;
    PlacementTable* copies;
    QPushButton* rename;
    QPushButton* duplicate;
    QPushButton* history;
    QPushButton* forms;

private:
    void layOut();
};

} // namespace ringmaster
