// SPDX-License-Identifier: GPL-3.0-or-later
// A line for a path of this machine, with a button that opens a chooser.
#pragma once

#include <QWidget>

class QLineEdit;

namespace ringmaster {

class PathField : public QWidget {
    Q_OBJECT
public:
    enum class Kind { File, Folder };

    PathField(Kind kind, QWidget* parent);
    QLineEdit* line() const { return m_line; }

private:
    QLineEdit* m_line;
};

} // namespace ringmaster
