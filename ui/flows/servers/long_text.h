// SPDX-License-Identifier: GPL-3.0-or-later
// Wrapped plain text that can be selected. It is as high as its text up to a limit, and scrolls beyond it.
#pragma once

#include <QScrollArea>

class QLabel;

namespace ringmaster {

class LongText : public QScrollArea {
public:
    // name: the object name of its label.
    LongText(const char* name, int mostHeight, QWidget* parent);

    // Without a text it hides. role: see makeLabel().
    void setText(const QString& text, const QString& role);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fit();

    QLabel* m_label;
    int m_mostHeight;
};

} // namespace ringmaster
