// SPDX-License-Identifier: GPL-3.0-or-later
// The link that fills a value field from a file, or empties it again for typing.
#pragma once

#include <QPushButton>

namespace ringmaster {

class ValueEdit;

class ValueFileLink : public QPushButton {
    Q_OBJECT
public:
    // value: must live as long as the link can be pressed.
    ValueFileLink(ValueEdit* value, QWidget* parent);

Q_SIGNALS:
    void fileChosen(const QString& problem); // empty if the field now holds the file

private:
    void askForFile();

    ValueEdit* m_value;
};

} // namespace ringmaster
