// SPDX-License-Identifier: GPL-3.0-or-later
// The controls of the key editor and their layout, without behaviour.
#pragma once

#include "ui/widgets/command/command_link.h"

class QLabel;
class QLineEdit;

namespace ringmaster {

class ElidedLabel;
class PlacementTable;
class Theme;
class ValueEditor;

struct EditControls {
    // Makes the controls as children of the editor, and gives it a layout.
    EditControls(const Theme& theme, CommandLink::Script command, QWidget* editor);

    QLabel* nothing; // stands in place of the body
    QWidget* body;
    ElidedLabel* title;
    QLineEdit* name; // stands in place of the title
    QPushButton* ring;
    ValueEditor* value;
    QLineEdit* expiry;
    QLineEdit* contentType;
    QPushButton* save;
    QPushButton* discard;
    QPushButton* merge;
    QPushButton* remove;
    QLabel* announcement;
    QWidget* stored; // all that only an existing key has: its copies and the four links
    PlacementTable* copies;
    QPushButton* rename;
    QPushButton* duplicate;
    QPushButton* history;
    QPushButton* forms;

private:
    void layOut(const CommandLink::Script& command);
};

} // namespace ringmaster
